using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Parsing;
using Platform.Storage;

namespace Silo.Commands;

/// <summary>
/// Keeps other users, above all root, from leaving files in a data folder that its hub cannot read. Commands that only read or
/// copy still run, and what they create there is handed to the owner.
/// </summary>
internal static class FolderOwner
{
    private static readonly string[] Reading =
    [
        "check",
        "config",
        "database check",
        "audit verify",
        "operator list",
        "retention",
        "media check",
        "backup",
        "daily-backup list",
        "daily-backup verify",
    ];

    /// <exception cref="CommandException">The folder is another user's.</exception>
    public static async Task<int> GuardAsync(ParseResult parsed, Func<Task<int>> run)
    {
        var options = parsed.CommandResult.Command.Options;
        if (
            parsed.Action is HelpAction
            || options.FirstOrDefault(static it => it.Name == "--data") is not Option<string> data
            || parsed.GetValue(data) is not { } folder
            || OtherThanCaller(folder) is not { } owner
        )
        {
            return await run();
        }

        var isTrial = options.Any(it =>
            it is Option<bool> { Name: "--check" or "--dry-run" } flag && parsed.GetValue(flag)
        );
        if (!isTrial && !Reading.Contains(NameOf(parsed.CommandResult)))
        {
            throw new CommandException(
                ExitCode.DataFolder,
                $"the data folder {folder} belongs to the user {owner.Owner}, not to {Environment.UserName}. Nothing was changed. Run this as its owner: sudo -u '#{owner.Owner}' hub {NameOf(parsed.CommandResult)} …"
            );
        }

        var before = Directory.GetFileSystemEntries(folder).ToHashSet();
        try
        {
            return await run();
        }
        finally
        {
            foreach (var path in Directory.GetFileSystemEntries(folder).Except(before))
            {
                owner.Claim(path);
            }
        }
    }

    /// <summary>The user whose hub it is. Null: the folder has no hub's files yet.</summary>
    public static UnixFile? Find(string folder) =>
        UnixFile.From(Path.Combine(folder, "hub.db")) ?? UnixFile.From(Path.Combine(folder, FolderMark.FileName));

    /// <summary>Null where the caller owns the hub, or cannot write there anyway.</summary>
    private static UnixFile? OtherThanCaller(string folder)
    {
        // A volume in a container is often root's and open to the hub's user, so the folder itself counts only against root.
        if ((Find(folder) ?? (Environment.IsPrivilegedProcess ? UnixFile.From(folder) : null)) is not { } owner)
        {
            return null;
        }

        // Some network shares report the same owner for all files, so compare with a new file rather than the user id.
        var probe = Path.Combine(folder, $".probe-{Guid.NewGuid():N}");
        try
        {
            using var made = File.Create(probe, 1, FileOptions.DeleteOnClose);
            return UnixFile.From(probe)?.Owner == owner.Owner ? null : owner;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static string NameOf(CommandResult result) =>
        result.Parent is CommandResult { Command: not RootCommand } above
            ? $"{NameOf(above)} {result.Command.Name}"
            : result.Command.Name;
}
