using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>Finds signed minutes by their topic, votes, decisions, gists and remarks. The names of people in them are not searched.</summary>
internal sealed class MinutesSearch(
    HubDatabase database,
    MinutesService minutes,
    RecordQueries records,
    VoteQueries votes,
    HubCalendar calendar
) : IFeature
{
    private const int Max = 20;

    /// <summary>So many of the latest meetings are also found by their month, and by the pinyin of their topic.</summary>
    private const int Recent = 200;

    /// <summary>
    /// The latest gatherings of the member's rosters and offices that may hold all the words. The caller checks who may
    /// read them, and <see cref="Passage"/> whether they do.
    /// </summary>
    public async Task<IReadOnlyList<string>> Candidates(Actor actor, string[] words, CancellationToken cancellation)
    {
        var own = Sql.AnyOf([
            OnRoster(actor.Member),
            .. actor.Offices.Select(static it =>
                (Sql)$"(g.node_path >= {it.Path} and g.node_path < {Paths.End(it.Path)})"
            ),
        ]);
        // Without `|| ''`, SQLite goes through every signed meeting. That suits only somebody whose office covers many of them.
        Sql isSigned = actor.Offices is [] ? (Sql)$"g.state || '' = 'Signed'" : $"g.state = 'Signed'";
        var recent = await database.Query<(string Id, string Topic, DateTimeOffset At)>(
            $"select g.id, g.topic, g.opens_at from gathering g where {isSigned} and ({own}) order by g.opens_at desc limit {Recent}",
            cancellation
        );
        string[] NamedBy(string word) =>
            [.. recent.Where(it => Names(word, it.Topic, it.At)).Select(static it => it.Id)];
        var holds = words.Aggregate((Sql)$"1 = 1", (all, word) =>
            $"{all} and (g.id in {NamedBy(word)} or {Holds(Like.Holding(word))})"
        );
        return await database.Query<string>(
            $"select g.id from gathering g where {isSigned} and ({own}) and {holds} order by g.opens_at desc limit {Max}",
            cancellation
        );
    }

    /// <summary>The first line with one of the words; empty if only the topic has them; null if a word is missing.</summary>
    public async Task<string?> Passage(GatheringSummary meeting, string[] words)
    {
        var signed = Array.Find(await minutes.Versions(meeting.Info.Id), static it => it.SignedBy is not null);
        if (signed is null)
        {
            return null;
        }

        var text = await records.Signed(meeting, signed);
        string[] gists = [.. text.All(RecordKeys.Text), .. text.All(RecordKeys.Speech), .. text.All(RecordKeys.Title)];
        var motions = (await votes.GetAll(meeting.Info.Id)).Select(static vote => vote.HallTitle);
        string[] lines = [.. motions, .. signed.Body.Decisions, .. gists, signed.Body.Remarks];
        return words.All(word =>
            Names(word, meeting.Info.Topic, meeting.Info.OpensAt)
            || lines.Append(meeting.Info.Topic).Any(line => Has(line, word))
        )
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

    private bool Names(string word, string topic, DateTimeOffset at) =>
        word == $"{calendar.DateOf(at).Month}月"
        || (
            word.Length > 2
            && word.All(char.IsAsciiLetterLower)
            && Pinyin
                .GetAll(topic)
                .Any(syllables =>
                    Enumerable
                        .Range(0, syllables.Length)
                        .Any(from => string.Concat(syllables[from..]).StartsWith(word, StringComparison.Ordinal))
                )
        );

    private static bool Has(string line, string word) => line.Contains(word, StringComparison.OrdinalIgnoreCase);
}
