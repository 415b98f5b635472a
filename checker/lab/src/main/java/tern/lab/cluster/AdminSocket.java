package tern.lab.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.StringNode;

/// Sends commands to the admin socket of a daemon or client, as `ceph daemon` does.
final class AdminSocket {
  private AdminSocket() {}

  /// Returns a command in the form that admin sockets and monitors accept.
  static Map<String, Object> command(String prefix, Map<String, ?> arguments) {
    var command = new HashMap<String, Object>(arguments);
    command.put("prefix", prefix);
    command.put("format", "json");
    return command;
  }

  /// Sends a command without waiting for its answer. An answer that is not JSON becomes a string.
  static CompletableFuture<JsonNode> send(Path socket, String prefix, Map<String, ?> arguments) {
    var answer = new CompletableFuture<JsonNode>();
    var request = JsonMapper.shared().writeValueAsString(command(prefix, arguments)) + "\0";
    Thread.startVirtualThread(() -> {
      try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
        Channels.newOutputStream(channel).write(request.getBytes(UTF_8));
        var in = new DataInputStream(Channels.newInputStream(channel));
        answer.complete(parse(new String(in.readNBytes(in.readInt()), UTF_8)));
      } catch (IOException e) {
        answer.completeExceptionally(e);
      }
    });
    return answer;
  }

  private static JsonNode parse(String text) {
    try {
      return JsonMapper.shared().readTree(text);
    } catch (JacksonException _) {
      return StringNode.valueOf(text);
    }
  }
}
