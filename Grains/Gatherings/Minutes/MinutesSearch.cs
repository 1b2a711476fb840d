using Storage;
using Storage.Queries;

namespace Grains.Gatherings;

/// <summary>Finds signed minutes by their topic, votes, decisions, gists and remarks. The names of people in them are not searched.</summary>
public sealed class MinutesSearch(HubDatabase database, MinutesService minutes, VoteQueries votes) : IFeature
{
    private const int Most = 20;

    /// <summary>
    /// The latest gatherings of the member's rosters and offices that may hold all the words. The caller checks who may
    /// read them, and <see cref="Passage"/> whether they do.
    /// </summary>
    public Task<IReadOnlyList<string>> Candidates(Actor by, string[] words, CancellationToken cancellation)
    {
        var own = Sql.AnyOf([
            OnRoster(by.Member),
            .. by.Offices.Select(static it =>
                (Sql)$"(g.node_path >= {it.Path} and g.node_path < {Paths.End(it.Path)})"
            ),
        ]);
        var holds = words
            .Select(Like.Holding)
            .Aggregate((Sql)$"1 = 1", static (all, word) => $"{all} and ({Holds(word)})");
        return database.Query<string>(
            $"select g.id from gathering g where g.state = 'Signed' and ({own}) and {holds} order by g.opens_at desc limit {Most}",
            cancellation
        );
    }

    /// <summary>The first line with one of the words; empty if only the topic has them; null if a word is missing.</summary>
    public async Task<string?> Passage(GatheringSummary meeting, string[] words)
    {
        var signed = Array.Find(await minutes.Versions(meeting.Charter.Id), static it => it.SignedBy is not null);
        if (signed is null)
        {
            return null;
        }

        var gists = await database.Query<string>(
            $"select text from agenda_gist where gathering = {meeting.Charter.Id} order by item"
        );
        var motions = (await votes.Of(meeting.Charter.Id)).Select(static vote => vote.HallTitle);
        string[] lines = [.. motions, .. signed.Body.Decisions, .. gists, signed.Body.Remarks];
        return words.All(word => lines.Append(meeting.Charter.Topic).Any(line => Has(line, word)))
            ? Array.Find(lines, line => words.Any(word => Has(line, word))) ?? ""
            : null;
    }

    private static Sql OnRoster(string member) =>
        $"g.id in (select gathering from roster_line where member = {member})";

    private static Sql Holds(string pattern) =>
        $"""
            lower(g.topic) like {pattern} escape '!'
                or exists (select 1 from minutes m where m.gathering = g.id and m.signed_at is not null
                    and lower(m.body) like {pattern} escape '!')
                or exists (select 1 from vote v where v.gathering = g.id and lower(v.body) like {pattern} escape '!')
                or exists (select 1 from agenda_gist a where a.gathering = g.id and lower(a.text) like {pattern} escape '!')
            """;

    private static bool Has(string line, string word) => line.Contains(word, StringComparison.OrdinalIgnoreCase);
}
