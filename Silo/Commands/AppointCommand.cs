using System.CommandLine;
using Microsoft.Extensions.Logging.Abstractions;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Silo.Commands;

/// <summary>Whom <c>appoint</c> names.</summary>
/// <param name="Organisation">Null: the top one.</param>
/// <param name="Replace">A secretary who is in office is dismissed.</param>
internal sealed record AppointRequest(string Who, string? Organisation, bool Replace);

/// <summary><c>appoint</c>: puts somebody in charge where no officer can, also while a hub runs.</summary>
internal static class AppointCommand
{
    public static Command Create()
    {
        var who = new Argument<string>("WHO")
        {
            Description = "name, phone number or registration number of a full member",
        };
        var of = new Option<string?>("--of")
        {
            Description = "an organisation of the member's; default: the top one",
            HelpName = "NAME",
        };
        var replace = new Option<bool>("--replace") { Description = "dismiss the secretary who is in office" };
        var (data, database) = (DataOptions.Data(), DataOptions.Database());
        var command = new Command("appoint", "make a member the secretary") { who, of, replace, data, database };
        command.SetAction(
            (parsed, cancellation) =>
                RunAsync(
                    DataOptions.Existing(parsed.GetValue(data)!, parsed.GetValue(database)),
                    new AppointRequest(parsed.GetValue(who)!.Trim(), parsed.GetValue(of), parsed.GetValue(replace)),
                    Console.Out,
                    ProcessClock.Current,
                    cancellation
                )
        );
        return command;
    }

    internal static async Task<int> RunAsync(
        StorageOptions options,
        AppointRequest request,
        TextWriter output,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        string number;
        await using (var database = await HubDatabase.OpenAsync(options, cancellation))
        {
            await using var journal = new JournalWriter(database, NullLogger<JournalWriter>.Instance);
            var (secretaries, organisation, now) = (
                new Secretaries(database, journal),
                new OrganisationStore(database, clock),
                clock.GetUtcNow()
            );
            var people = await secretaries.Find(request.Who);
            var member =
                people.Count == 1
                    ? (await organisation.Actor(people[0].Member, cancellation))!
                    : throw NotOne(request.Who, people);
            var node = await NodeAsync(organisation, member, request.Organisation, cancellation);
            if (
                !request.Replace
                && !Rights.IsSecretary(member, node.Id)
                && await secretaries.Get(node.Id, now) is { } holder
            )
            {
                throw new CommandException(
                    ExitCode.BadOption,
                    $"{holder} is the secretary of {node.Name}; --replace dismisses them"
                );
            }

            if (await secretaries.Appoint(member, node, now) is { } refusal)
            {
                throw new CommandException(
                    refusal == CommonRefusals.Overtaken ? ExitCode.DatabaseAway : ExitCode.BadOption,
                    $"{member.Name}: {refusal.En}"
                );
            }

            number = people[0].Number;
            await output.WriteLineAsync($"{member.Name} ({number}) is the secretary of {node.Name}");
            if (await secretaries.HasPassword(member.Member))
            {
                return ExitCode.Done;
            }
        }

        return await AccountCommand.GiveAsync(options, number, output, clock, cancellation);
    }

    private static CommandException NotOne(string who, IReadOnlyList<NamedMember> people) =>
        people.Count == 0
            ? new CommandException(ExitCode.NoMember, $"nobody in this database has the name, phone or number {who}")
            : new CommandException(
                ExitCode.BadOption,
                $"{who} fits several; name one by number: "
                    + string.Join(", ", people.Select(static it => $"{it.Number} ({it.Branch})"))
            );

    private static async Task<NodeRow> NodeAsync(
        OrganisationStore organisation,
        Actor member,
        string? name,
        CancellationToken cancellation
    )
    {
        foreach (
            var id in member
                .Path.Split('/', StringSplitOptions.RemoveEmptyEntries)
                .Where(static id => id.StartsWith("b-", StringComparison.Ordinal))
        )
        {
            if (await organisation.Node(id, cancellation) is { } node && (name is null || node.Name == name))
            {
                return node;
            }
        }

        throw new CommandException(
            ExitCode.BadOption,
            $"{member.Name} does not belong to {name ?? "an organisation of this hub"}"
        );
    }
}
