import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Inserts this statement at the start of a method whose first parameter is a SocketAddress:
 *
 * <pre>
 * if (local instanceof InetSocketAddress wanted && !wanted.isUnresolved() && wanted.getAddress().isAnyLocalAddress())
 *   local = new InetSocketAddress(address, wanted.getPort());
 * </pre>
 *
 * The code is inline because a JDK class can call only the boot class path, and extending that path turns class-data
 * archives off. The format is in chapter 4 of the JVM specification.
 */
final class BindRewriter {
  private static final int UTF8 = 1;
  private static final int LONG = 5;
  private static final int DOUBLE = 6;
  private static final int CLASS = 7;
  private static final int STRING = 8;
  private static final int METHOD = 10;
  private static final int NAME_AND_TYPE = 12;
  /** The size of a constant after its tag, by tag. */
  private static final int[] CONSTANT_BYTES = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};
  private static final int POOL_COUNT_OFFSET = 8;

  private static final int NOP = 0x00;
  private static final int LDC_W = 0x13;
  private static final int ALOAD_1 = 0x2b;
  private static final int ASTORE_1 = 0x4c;
  private static final int DUP = 0x59;
  private static final int IFEQ = 0x99;
  private static final int IFNE = 0x9a;
  private static final int INVOKEVIRTUAL = 0xb6;
  private static final int INVOKESPECIAL = 0xb7;
  private static final int NEW = 0xbb;
  private static final int CHECKCAST = 0xc0;
  private static final int INSTANCEOF = 0xc1;

  /** A multiple of 4, so that the method's switch instructions stay aligned. */
  private static final int INSERTED_BYTES = 52;
  /** The jumps end at the last inserted byte. Its stack map frame then leaves the deltas of the others unchanged. */
  private static final int JUMP_TARGET = INSERTED_BYTES - 1;
  private static final int INSERTED_STACK = 4;

  private final ByteBuffer input;
  private final String[] texts;
  private final int poolEnd;
  private final Output addedConstants = new Output();
  private int poolCount;

  BindRewriter(byte[] classFile) {
    input = ByteBuffer.wrap(classFile);
    skip(POOL_COUNT_OFFSET);
    poolCount = input.getChar();
    texts = new String[poolCount];
    for (int index = 1; index < poolCount; index++) {
      int tag = input.get();
      if (tag == UTF8) texts[index] = new String(take(input.getChar()), StandardCharsets.UTF_8);
      else skip(CONSTANT_BYTES[tag]);
      if (tag == LONG || tag == DOUBLE) index++;
    }
    poolEnd = input.position();
  }

  /** Returns the new class file. */
  byte[] rewrite(String name, String parameters, String address) throws IOException {
    seekCode(name, parameters);
    int codeStart = input.position();
    skip(4);
    byte[] code = rewrittenCode(insertedCode(address));
    byte[] old = input.array();
    Output file = new Output();
    file.write(old, 0, POOL_COUNT_OFFSET);
    file.writeShort(poolCount);
    file.write(old, POOL_COUNT_OFFSET + 2, poolEnd - POOL_COUNT_OFFSET - 2);
    file.write(addedConstants.bytes());
    file.write(old, poolEnd, codeStart - poolEnd);
    file.writeInt(code.length);
    file.write(code);
    file.write(take(input.remaining()));
    return file.bytes();
  }

  /** Moves to the length of the method's Code attribute, past the class's flags, names, interfaces and fields. */
  private void seekCode(String name, String parameters) {
    skip(6);
    skip(2 * input.getChar());
    // Fields and methods have the same layout, and no field has a method's descriptor.
    for (int table = 0; table < 2; table++) {
      for (int members = input.getChar(); members > 0; members--) {
        skip(2);
        boolean hasName = nextText().equals(name);
        boolean hasParameters = nextText().startsWith(parameters);
        for (int attributes = input.getChar(); attributes > 0; attributes--) {
          if (nextText().equals("Code") && hasName && hasParameters) return;
          skip(input.getInt());
        }
      }
    }
    throw new IllegalStateException("Switchlab cannot confine this server: it has no method " + name + parameters);
  }

  private byte[] insertedCode(String address) throws IOException {
    int socketAddress = constant(CLASS, text("java/net/InetSocketAddress"));
    int inetAddress = constant(CLASS, text("java/net/InetAddress"));
    Output code = new Output();
    code.write(ALOAD_1);
    code.instruction(INSTANCEOF, socketAddress);
    code.instruction(IFEQ, JUMP_TARGET - code.size());
    callOnParameter(code, socketAddress, "isUnresolved", "()Z");
    code.instruction(IFNE, JUMP_TARGET - code.size());
    callOnParameter(code, socketAddress, "getAddress", "()Ljava/net/InetAddress;");
    code.instruction(INVOKEVIRTUAL, method(inetAddress, "isAnyLocalAddress", "()Z"));
    code.instruction(IFEQ, JUMP_TARGET - code.size());
    code.instruction(NEW, socketAddress);
    code.write(DUP);
    code.instruction(LDC_W, constant(STRING, text(address)));
    callOnParameter(code, socketAddress, "getPort", "()I");
    code.instruction(INVOKESPECIAL, method(socketAddress, "<init>", "(Ljava/lang/String;I)V"));
    code.write(ASTORE_1);
    while (code.size() < INSERTED_BYTES) code.write(NOP);
    return code.bytes();
  }

  private void callOnParameter(Output code, int owner, String name, String descriptor) throws IOException {
    code.write(ALOAD_1);
    code.instruction(CHECKCAST, owner);
    code.instruction(INVOKEVIRTUAL, method(owner, name, descriptor));
  }

  /** Reads the Code attribute, and returns its new content. The debugging tables are dropped instead of shifted. */
  private byte[] rewrittenCode(byte[] inserted) throws IOException {
    Output code = new Output();
    code.writeShort(Math.max(input.getChar(), INSERTED_STACK));
    code.writeShort(input.getChar());
    byte[] instructions = take(input.getInt());
    code.writeInt(INSERTED_BYTES + instructions.length);
    code.write(inserted);
    code.write(instructions);
    int handlers = input.getChar();
    code.writeShort(handlers);
    for (; handlers > 0; handlers--) {
      for (int offsets = 0; offsets < 3; offsets++) code.writeShort(INSERTED_BYTES + input.getChar());
      code.writeShort(input.getChar());
    }
    ByteBuffer frames = ByteBuffer.allocate(2);
    for (int attributes = input.getChar(); attributes > 0; attributes--) {
      String name = nextText();
      byte[] content = take(input.getInt());
      if (name.equals("StackMapTable")) frames = ByteBuffer.wrap(content);
    }
    code.writeShort(1);
    code.writeShort(text("StackMapTable"));
    code.writeInt(frames.capacity() + 1);
    code.writeShort(frames.getChar() + 1);
    // A frame that equals the method's first is written as its offset alone.
    code.write(JUMP_TARGET);
    code.write(frames.array(), frames.position(), frames.remaining());
    return code.bytes();
  }

  private int method(int owner, String name, String descriptor) throws IOException {
    return constant(METHOD, owner, constant(NAME_AND_TYPE, text(name), text(descriptor)));
  }

  private int constant(int tag, int... references) throws IOException {
    addedConstants.write(tag);
    for (int reference : references) addedConstants.writeShort(reference);
    return poolCount++;
  }

  private int text(String text) throws IOException {
    addedConstants.write(UTF8);
    addedConstants.writeUTF(text);
    return poolCount++;
  }

  private String nextText() {
    return texts[input.getChar()];
  }

  private void skip(int count) {
    take(count);
  }

  private byte[] take(int count) {
    byte[] taken = new byte[count];
    input.get(taken);
    return taken;
  }

  private static final class Output extends DataOutputStream {
    Output() {
      super(new ByteArrayOutputStream());
    }

    void instruction(int opcode, int operand) throws IOException {
      write(opcode);
      writeShort(operand);
    }

    byte[] bytes() {
      return ((ByteArrayOutputStream) out).toByteArray();
    }
  }
}
