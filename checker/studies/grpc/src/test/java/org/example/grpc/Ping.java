package org.example.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A service with one method and empty messages. It replaces generated stubs. */
final class Ping implements MethodDescriptor.Marshaller<String> {
  static final String SERVICE = "Ping";

  private static final MethodDescriptor<String, String> METHOD =
      MethodDescriptor.newBuilder(new Ping(), new Ping())
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName(SERVICE + "/ping")
          .build();

  /** One attempt of a call, as the server sees it. */
  record Attempt(ServerCall<String, String> call) {
    void answer(Status.Code code) {
      if (code == Status.Code.OK) {
        call.sendHeaders(new Metadata());
        call.sendMessage("");
      }
      call.close(code.toStatus(), new Metadata());
    }
  }

  /** Returns the service, which passes each attempt to a handler. */
  static ServerServiceDefinition service(Consumer<Attempt> handler) {
    return ServerServiceDefinition.builder(SERVICE)
        .addMethod(
            METHOD,
            (call, headers) -> {
              handler.accept(new Attempt(call));
              return new ServerCall.Listener<>() {};
            })
        .build();
  }

  /** Starts a call, and returns the status with which it will end. */
  static CompletableFuture<Status.Code> call(Channel channel, CallOptions options) {
    var result = new CompletableFuture<Status.Code>();
    var call = channel.newCall(METHOD, options);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onClose(Status status, Metadata trailers) {
            result.complete(status.getCode());
          }
        },
        new Metadata());
    call.request(2);
    call.sendMessage("");
    call.halfClose();
    return result;
  }

  @Override
  public InputStream stream(String value) {
    return InputStream.nullInputStream();
  }

  @Override
  public String parse(InputStream stream) {
    return "";
  }
}
