using System.CommandLine;
using Storage.Backups;

namespace Silo.Commands;

/// <summary><c>backup-key</c> makes a key for <c>Backups:Secret</c>. It needs neither data nor a database.</summary>
internal static class BackupKeyCommand
{
    public static Command Create()
    {
        var file = new Argument<string?>("FILE")
        {
            Description = "a new file that only you can read; without it the key is printed",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var command = new Command("backup-key", "make a key for the secrets in backups") { file };
        command.SetAction(parsed =>
        {
            var key = BackupKey.New().Text();
            if (parsed.GetValue(file) is not { } path)
            {
                Console.Out.WriteLine(key);
                return;
            }

            using (var writer = PrivateFile.Create(path))
            {
                writer.WriteLine(key);
            }

            Console.Out.WriteLine(
                $"made the key {path}. Name it in HUB__Backups__Secret__FILE, and keep a copy apart from the backups"
            );
        });
        return command;
    }
}
