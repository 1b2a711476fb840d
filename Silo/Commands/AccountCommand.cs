using System.CommandLine;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Silo.Commands;

/// <summary><c>account</c>: help for a member whose password or second factor is lost, also while a hub runs.</summary>
internal static class AccountCommand
{
    public static Command Create() =>
        new("account", "help somebody who cannot sign in")
        {
            For(
                "code",
                "put a new sign-in code in the place of the password, and end the member's sessions",
                GiveAsync
            ),
            For(
                "remove-factors",
                "remove second factors that are lost, and end the member's sessions",
                RemoveFactorsAsync
            ),
            FirstCodesCommand.Create(),
        };

    private static Command For(
        string name,
        string description,
        Func<StorageOptions, string, TextWriter, TimeProvider, CancellationToken, Task<int>> run
    )
    {
        var number = new Argument<string>("NUMBER") { Description = "registration number of the member, 19 digits" };
        var (data, database) = (DataOptions.Data(), DataOptions.Database());
        var command = new Command(name, description) { number, data, database };
        command.SetAction(
            (parsed, cancellation) =>
                run(
                    DataOptions.Existing(parsed.GetValue(data)!, parsed.GetValue(database)),
                    parsed.GetValue(number)!,
                    Console.Out,
                    ProcessClock.Current,
                    cancellation
                )
        );
        return command;
    }

    // Running hubs need no word of it: they read sessions and passwords anew within seconds.
    internal static async Task<int> GiveAsync(
        StorageOptions options,
        string typed,
        TextWriter output,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var number = Number(typed);
        await using var database = await HubDatabase.OpenAsync(options, cancellation);
        var member = await FindAsync(database, number, cancellation);
        var code = InitialCode.Create();
        var ended = await new AccountService(database).Reset(
            member.Member,
            InitialCode.Hash(code),
            new AuditWrite(clock.GetUtcNow(), "hub", AccountActions.Code, member.Member, ""),
            cancellation
        );
        await output.WriteLineAsync($"new sign-in code of {member.Name}: {code}");
        await output.WriteLineAsync(
            $"It is shown this once, replaces the password and is valid for {AccountLimits.CodeLife.Days} days; {ended.Count} session(s) ended. At the first sign-in a new password has to be set."
        );
        return ExitCode.Done;
    }

    internal static async Task<int> RemoveFactorsAsync(
        StorageOptions options,
        string typed,
        TextWriter output,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var number = Number(typed);
        await using var database = await HubDatabase.OpenAsync(options, cancellation);
        var (member, factors) = (await FindAsync(database, number, cancellation), new SecondFactors(database, clock));
        await output.WriteLineAsync(
            await factors.IsOn(member.Member)
                ? $"{member.Name} has no second factor any more; {(await factors.Remove(member.Member, "hub")).Count} session(s) ended. The password stays."
                : $"{member.Name} has no second factor; nothing changed."
        );
        return ExitCode.Done;
    }

    private static string Number(string typed) =>
        RegistrationNumber.Parse(typed, out var number) is { } malformed
            ? throw new CommandException(ExitCode.BadOption, $"{typed}: {malformed.En}")
            : number;

    private static async Task<Account> FindAsync(HubDatabase database, string number, CancellationToken cancellation) =>
        await new AccountService(database).Find(number, cancellation)
        ?? throw new CommandException(ExitCode.NoMember, $"nobody has the number {number} in this database");
}
