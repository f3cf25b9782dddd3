import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Runs Apache Kafka's command-line tools one after the other, as starting a virtual machine takes longer than most of them do.
 *
 * <p>A line of stdin is {@code INPUT CLASS ARGUMENT…}, each word in Base64; the response is the exit code, and what the tool has written.
 */
class Tools {
  /** Unwinds a tool that exits. Some catch it and go on to another exit: the first one counts. */
  static class Ended extends Error {
    Ended(int code) {
      super("exit " + code, null, false, false);
    }
  }

  static ByteArrayOutputStream output;
  static String response;

  /** What a tool leaves to the end of its process, such as sending the last records. */
  static final List<Runnable> atEnd = new ArrayList<>();

  public static void main(String[] ignored) throws Exception {
    Exit.Procedure end = (code, message) -> {
      end(code);
      throw new Ended(code);
    };
    Exit.setExitProcedure(end);
    Exit.setHaltProcedure(end);
    Exit.setShutdownHookAdder((name, hook) -> atEnd.add(hook));
    PrintStream responses = System.out;
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] words = Arrays.stream(line.split(" ", -1)).map(Tools::decode).toArray(String[]::new);
      response = null;
      output = new ByteArrayOutputStream();
      System.setOut(new PrintStream(output, true));
      System.setErr(System.out);
      System.setIn(new ByteArrayInputStream(words[0].getBytes(StandardCharsets.UTF_8)));
      run(words[1], Arrays.copyOfRange(words, 2, words.length));
      atEnd.forEach(Runnable::run);
      atEnd.clear();
      responses.println(response);
    }
    System.exit(0);
  }

  static void run(String tool, String[] arguments) throws Exception {
    try {
      Method main = Class.forName("org.apache.kafka.tools." + tool).getDeclaredMethod("main", String[].class);
      main.setAccessible(true);
      main.invoke(null, (Object) arguments);
      end(0);
    } catch (InvocationTargetException thrown) {
      thrown.getCause().printStackTrace();
      end(1);
    }
  }

  static void end(int code) {
    if (response != null) return;
    response = "= " + code + " " + Base64.getEncoder().encodeToString(output.toByteArray());
  }

  static String decode(String word) {
    return new String(Base64.getDecoder().decode(word), StandardCharsets.UTF_8);
  }
}
