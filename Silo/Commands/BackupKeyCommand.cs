using System.CommandLine;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Backups;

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
        var command = new Command("backup-key", "make a key for Backups:Secret") { file };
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

    /// <summary><c>backup-key-saved COPY</c> does what the console's 核对密钥 does.</summary>
    public static Command Saved(ServerSettings server)
    {
        var copy = new Argument<string>("COPY") { Description = "your saved copy of the key" };
        var command = CommandServices.Create(
            "backup-key-saved",
            "compare a saved copy with the hub's backup key, so that backups are encrypted with it",
            server,
            (parsed, services, cancellation) => SavedAsync(parsed.GetValue(copy)!, services, Console.Out, cancellation)
        );
        command.Add(copy);
        return command;
    }

    internal static async Task<int> SavedAsync(
        string copy,
        IServiceProvider services,
        TextWriter output,
        CancellationToken cancellation
    )
    {
        string[] folders =
        [
            services.GetRequiredService<HubDatabase>().Folder,
            services.Settings<BackupOptions>().Folder,
            services.Settings<OffsiteOptions>().Folder,
        ];
        if (Array.Find(folders, folder => folder.Length > 0 && PrivateFiles.IsWithin(copy, folder)) is { } beside)
        {
            throw new CommandException(
                ExitCode.CheckFailed,
                $"{copy} lies in {beside}. Keep the copy apart from the data and the backups"
            );
        }

        var now = services.GetRequiredService<TimeProvider>().Now();
        if (
            await services.GetRequiredService<BackupKeys>().ConfirmSaved(BackupKey.Read(copy), "hub", now, cancellation)
            is not null
        )
        {
            throw new CommandException(ExitCode.CheckFailed, $"{copy} is not the backup key that this hub uses");
        }

        await output.WriteLineAsync(
            "the copy matches. Keep it off this server: from now on, backups cannot be opened without it"
        );
        return ExitCode.Done;
    }
}
