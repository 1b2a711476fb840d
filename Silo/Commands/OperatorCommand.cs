using System.CommandLine;
using Modules.Admin;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Silo.Commands;

/// <summary><c>operator …</c>: the accounts of IT staff, also while a hub runs.</summary>
internal static class OperatorCommand
{
    private static readonly string[] DutyNames = [.. Enum.GetNames<Duty>().Select(static it => it.ToLowerInvariant())];

    public static Command Create()
    {
        var name = new Argument<string>("NAME") { Description = "what the operator signs in with" };
        var duty = new Option<Duty[]>("--duty") { Description = "may be repeated; without it, all three" };
        var duties = new Argument<Duty[]>("DUTY") { Arity = ArgumentArity.OneOrMore };
        duty.AcceptOnlyFromAmong(DutyNames);
        duties.AcceptOnlyFromAmong(DutyNames);
        var state = new Argument<string>("STATE").AcceptOnlyFromAmong("on", "off");
        return new Command("operator", "accounts for /admin, outside the roster")
        {
            On(
                new("add", "make an account and show the code for its first sign-in") { name, duty },
                (parsed, operators) =>
                    WithCode(parsed.GetRequiredValue(name), hash =>
                        operators.Add(
                            parsed.GetRequiredValue(name),
                            parsed.GetValue(duty) is [_, ..] some ? some : Enum.GetValues<Duty>(),
                            hash
                        )
                    )
            ),
            On(new("reset", "replace a lost password or second factor with a new code") { name }, (parsed, operators) =>
                WithCode(parsed.GetRequiredValue(name), hash => operators.Reset(parsed.GetRequiredValue(name), hash))
            ),
            On(new("duties", "set what an operator does") { name, duties }, (parsed, operators) =>
                ThenList(operators, operators.SetDuties(parsed.GetRequiredValue(name), parsed.GetRequiredValue(duties)))
            ),
            On(new("remove", "close an account and end its sessions") { name }, (parsed, operators) =>
                ThenList(operators, operators.Remove(parsed.GetRequiredValue(name)))
            ),
            On(new("separate", "三员分立: nobody holds two duties") { state }, (parsed, operators) =>
                ThenList(operators, operators.Separate(parsed.GetValue(state) == "on"))
            ),
            On(new("list", "show the operators and their duties"), static (_, operators) =>
                ThenList(operators, Task.FromResult<Refusal?>(null))
            ),
        };
    }

    // The first operator may be added before the hub has ever run, so the database is made where there is none.
    private static Command On(Command command, Func<ParseResult, OperatorAccounts, Task<string>> run)
    {
        var (data, database) = (DataOptions.Data(), DataOptions.Database());
        command.Add(data);
        command.Add(database);
        command.SetAction(
            async (parsed, cancellation) =>
            {
                var (folder, connection) = (parsed.GetValue(data)!, parsed.GetValue(database));
                var storage =
                    command.Name == "add"
                        ? DataOptions.Storage(DataOptions.Writable(folder), connection)
                        : DataOptions.Existing(folder, connection);
                await using var copy =
                    command.Name == "list" ? await ReadingCopy.OpenAsync(storage, cancellation) : null;
                await using var opened = copy is null ? await HubDatabase.OpenAsync(storage, cancellation) : null;
                var operators = new OperatorAccounts(opened ?? copy!.Database, ProcessClock.Current);
                await parsed.InvocationConfiguration.Output.WriteLineAsync(await run(parsed, operators));
                return ExitCode.Done;
            }
        );
        return command;
    }

    private static async Task<string> WithCode(string name, Func<string, Task<Refusal?>> store)
    {
        var code = InitialCode.Create();
        Accept(await store(InitialCode.Hash(code)));
        return $"""
            first sign-in code of {name}: {code}
            It is shown this once and is valid for {AccountLimits.CodeLife.Days} days. Open /admin, choose 第一次登录, and have an authenticator app ready.
            """;
    }

    private static async Task<string> ThenList(OperatorAccounts operators, Task<Refusal?> change)
    {
        Accept(await change);
        var lines = (await operators.All()).Select(static it =>
            $"{it.Name}\t{it.Duties.ToLowerInvariant()}{(it.CodeUntil is null ? "" : "\t(has not signed in yet)")}"
        );
        return string.Join(
            '\n',
            lines.DefaultIfEmpty("no operators").Append($"三员分立 is {(await operators.AreSeparate() ? "on" : "off")}")
        );
    }

    private static void Accept(Refusal? refusal)
    {
        if (refusal is not null)
        {
            throw new CommandException(
                refusal == OperatorRefusals.Unknown ? ExitCode.NoMember : ExitCode.BadOption,
                refusal.En
            );
        }
    }
}
