using System.Text.Json;
using System.Text.Json.Serialization;
using Grains.Gatherings;

namespace Modules.Elections;

/// <summary>
/// An election is one versioned row, changed both by commands and by the results of its meeting's votes.
/// </summary>
internal sealed class ElectionStore(HubDatabase database, Constituencies constituencies, OfficeService offices)
    : IFeature,
        IRunningElections
{
    private static readonly JsonSerializerOptions Json = new() { Converters = { new JsonStringEnumConverter() } };

    public static Changes Insert(Election election) =>
        new Changes().Must(
            $"""
            insert into election (id, node, stage, since, version, body)
            values ({election.Id}, {election.Node}, {election.Stage}, {election.Since}, {election.Version},
                {Write(election)})
            """
        );

    internal static Changes Save(Election next) =>
        new Changes()
            .Must(
                $"""
                update election set stage = {next.Stage}, since = {next.Since}, version = version + 1,
                    body = {Write(next with { Version = next.Version + 1 })}
                where id = {next.Id} and version = {next.Version}
                """
            )
            .TouchDuties(next.Node)
            .NotifyPage(next.Node, ElectionNotices.Changed, next.Id);

    internal async Task<Election?> Running(string node) =>
        (await Where($"node = {node} and stage not in ('Confirmed', 'Cancelled')")).SingleOrDefault();

    /// <summary>Null for anybody but the organisation's Party members, its committee and the levels above.</summary>
    internal async Task<(Election Election, Constituency Unit)?> Open(Actor actor, string id, bool onRecord = false) =>
        await Where($"id = {id}") is [var election]
        && await (
            onRecord ? constituencies.FindOnRecord(actor, election.Node) : constituencies.Find(actor, election.Node)
        )
            is { } unit
        && (unit.IsMember || unit.Organises)
            ? (election, unit)
            : null;

    internal async Task<Election[]> Where(Sql condition) =>
        [
            .. (await database.Query<string>($"select body from election where {condition}")).Select(static body =>
                JsonSerializer.Deserialize<Election>(body, Json)!
            ),
        ];

    /// <summary>Refreshes the waiting lists of the nearest officers above.</summary>
    internal async Task<Changes> NotifyAbove(Election election, string path, DateTimeOffset now)
    {
        var line = NodePaths.Upwards(path);
        return KeeperLine
            .Nearest(line, above: true, await offices.Keepers(line, now, default), except: "")
            .Aggregate(new Changes(), (changes, officer) =>
                changes.Push(officer, ElectionNotices.Changed, election.Id)
            );
    }

    public async Task<bool> IsElecting(string node) => await Running(node) is { Stage: not ElectionStage.Elected };

    private static string Write(Election election) => JsonSerializer.Serialize(election, Json);
}
