// Sends each request with Java's default HttpClient, and prints the status of each response.
// Arguments: the URL of a key, then METHOD:SECRET:BYTES for each request.

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;

public class Requests {
  public static void main(String[] args) throws Exception {
    HttpClient client = HttpClient.newHttpClient();
    for (String request : Arrays.copyOfRange(args, 1, args.length)) {
      String[] parts = request.split(":");
      byte[] body = new byte[Integer.parseInt(parts[2])];
      HttpRequest built = HttpRequest.newBuilder(URI.create(args[0]))
          .header("Authorization", "Bearer " + parts[1])
          .method(parts[0], HttpRequest.BodyPublishers.ofByteArray(body))
          .build();
      System.out.println(client.send(built, HttpResponse.BodyHandlers.discarding()).statusCode());
    }
  }
}
