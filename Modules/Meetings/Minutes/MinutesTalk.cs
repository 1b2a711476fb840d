using Storage;

namespace Grains.Gatherings;

/// <summary>How much was said in a meeting, and what drew the most answers.</summary>
public sealed record Talk(int Messages, int Speakers, TopPost[] TopPosts);

/// <summary>
/// Reads the talk of a meeting for programs. Its texts are shown only as far as the reader may read the log.
/// </summary>
public sealed class MinutesTalk(HubDatabase database, LogQueries log, MeetingLogs logs) : IFeature
{
    private const int MaxTopPosts = 5;

    /// <param name="isOfficer">The members' copy singles no message out, unless the minutes were stored so.</param>
    public async Task<Talk> Of(GatheringCharter meeting, MinutesBody body, string reader, bool isOfficer)
    {
        var (messages, speakers) = await database.First<(int, int)>(
            $"""
            select count(*), count(distinct m.author) from message m
            where m.gathering = {meeting.Id} and m.kind = 'Message' and not {LogQueries.IsRecalled}
            """
        );
        var mayRead = body.TopPosts is null
            ? isOfficer && !meeting.Type.IsLife()
            : await logs.Ask(meeting.Id, reader) is null;
        return new Talk(
            body.Messages ?? messages,
            body.Speakers ?? speakers,
            mayRead ? await Top(meeting.Id, body.TopPosts) : []
        );
    }

    private async Task<TopPost[]> Top(string gathering, TopPost[]? stored)
    {
        if (stored is not null)
        {
            var visible = await log.Visible(gathering, [.. stored.Select(static it => it.Seq)]);
            return
            [
                .. stored.Join(
                    visible,
                    static it => it.Seq,
                    static it => it.Seq,
                    static (post, said) => post with { Author = said.Author }
                ),
            ];
        }

        // More than are shown, because some may be hidden or have no text.
        var weights = (
            await database.Query<(long Seq, int Weight)>(
                $"""
                select seq, count(*) from (
                    select seq from reaction where gathering = {gathering}
                    union all
                    select target from message where gathering = {gathering} and kind = 'Message'
                        and target is not null) answers
                group by seq order by count(*) desc, seq limit {10 * MaxTopPosts}
                """
            )
        ).ToDictionary();
        return
        [
            .. (await log.Visible(gathering, [.. weights.Keys]))
                .Where(static it => it.Text != "")
                .Select(it => new TopPost(
                    it.Seq,
                    it.AuthorName ?? "",
                    string.Concat(it.Text!.EnumerateRunes().Take(RoomLimits.QuoteLength)),
                    weights[it.Seq]
                )
                {
                    Author = it.Author,
                })
                .OrderByDescending(static it => it.Weight)
                .Take(MaxTopPosts),
        ];
    }
}
