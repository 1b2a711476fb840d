using Bench;
using Spectre.Console;

// Loads a hub the way a gathering does and measures what comes out: docs/develop/performance.md. Standard output stays empty.
AnsiConsole.Console = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(Console.Error) });

// In a file, tables would be folded to 80 columns.
AnsiConsole.Profile.Width = Console.IsErrorRedirected ? 200 : AnsiConsole.Profile.Width;
return await BenchCommand.Create().Parse(args).InvokeAsync();
