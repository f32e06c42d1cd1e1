// Runs an emulator until the standard input ends. OPTIONS has the argument of createEmulator, in JSON.
import { createEmulator } from "emulate";

await createEmulator({ ...JSON.parse(process.env.OPTIONS), hostname: "127.0.0.1" });
console.log("listening");
process.stdin.on("end", () => process.exit()).resume();
