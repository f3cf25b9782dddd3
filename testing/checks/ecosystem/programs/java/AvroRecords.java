import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;

/**
 * Apache Avro with a schema registry: URL,URL SUBJECT. The commands are those of
 * registry-clients.ts.
 */
class AvroRecords {
  private static final HttpClient client = HttpClient.newHttpClient();
  private static final ObjectMapper json = new ObjectMapper();
  private static String[] addresses;

  public static void main(String[] arguments) throws IOException {
    addresses = arguments[0].split(",");
    String path = "/subjects/" + arguments[1] + "-avro-value/versions";
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      String[] words = line.split(" ");
      try {
        boolean isWrite = words[0].equals("write");
        System.out.println("= " + (isWrite ? write(path, Integer.parseInt(words[2])) : read(words[2])));
      } catch (Exception error) {
        System.out.println("! " + error.toString().replace('\n', ' '));
      }
    }
  }

  /** Each number has a schema of its own, which the earlier ones can follow. */
  private static String write(String path, int number) throws Exception {
    SchemaBuilder.FieldAssembler<Schema> fields =
        SchemaBuilder.record("Counted").fields().requiredInt("number");
    for (int index = 0; index < number; index++) {
      fields.name("later" + index).type().intType().intDefault(0);
    }
    Schema schema = fields.endRecord();
    GenericRecord record = new GenericData.Record(schema);
    record.put("number", number);
    for (int index = 0; index < number; index++) record.put("later" + index, 0);

    int id = ask(path, json.writeValueAsString(Map.of("schema", schema.toString()))).get("id").asInt();
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    output.write(0);
    output.write(ByteBuffer.allocate(4).putInt(id).array());
    BinaryEncoder encoder = EncoderFactory.get().binaryEncoder(output, null);
    new GenericDatumWriter<GenericRecord>(schema).write(record, encoder);
    encoder.flush();
    return Base64.getEncoder().encodeToString(output.toByteArray());
  }

  private static Object read(String record) throws Exception {
    byte[] bytes = Base64.getDecoder().decode(record);
    int id = ByteBuffer.wrap(bytes, 1, 4).getInt();
    Schema schema = new Schema.Parser().parse(ask("/schemas/ids/" + id, null).get("schema").asText());
    GenericDatumReader<GenericRecord> reader = new GenericDatumReader<>(schema);
    return reader.read(null, DecoderFactory.get().binaryDecoder(bytes, 5, bytes.length - 5, null)).get("number");
  }

  /** Asks the next address if one does not respond. */
  private static JsonNode ask(String path, String body) throws Exception {
    IOException failure = null;
    for (String address : addresses) {
      HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path));
      request.header("Content-Type", "application/vnd.schemaregistry.v1+json");
      if (body != null) request.POST(HttpRequest.BodyPublishers.ofString(body));
      try {
        HttpResponse<String> response =
            client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() == 200) return json.readTree(response.body());
        throw new IllegalStateException(response.body());
      } catch (IOException thrown) {
        failure = thrown;
      }
    }
    throw failure;
  }
}
