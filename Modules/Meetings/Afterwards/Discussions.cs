using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Puts a meeting's rounds and questions together, from what is stored.</summary>
public sealed class Discussions(HubDatabase database, RoundResults rounds, LogQueries log) : IFeature
{
    /// <summary>Null if there was none, or the meeting is a 生活会, whose talk stays in its room.</summary>
    /// <param name="signed">The last signed copy. It is all that is left once the log is erased.</param>
    public async Task<Discussion?> Find(GatheringInfo meeting, bool isOfficer, Discussion? signed)
    {
        if (meeting.Type.IsLifeMeeting())
        {
            return null;
        }

        if (await IsErased(meeting.Id))
        {
            return await StillShown(meeting.Id, signed);
        }

        var (held, questions) = (await rounds.Recorded(meeting.Id, isOfficer), await Questions(meeting.Id));
        var leading = questions.Where(static it => it.AnsweredBy is null).Take(RoundLimits.Leading).ToHashSet();
        return held.Length + questions.Length == 0
            ? null
            : new Discussion(
                held,
                Array.FindAll(questions, it => it.AnsweredBy is not null || leading.Contains(it)),
                questions.Length
            );
    }

    /// <summary>What is hidden after a signature disappears from every version, as a quoted message does.</summary>
    public async Task<Discussion?> StillShown(string gathering, Discussion? signed)
    {
        if (signed is null)
        {
            return null;
        }

        var (hidden, gone) = (await rounds.Hidings(gathering), await Gone(gathering));
        return signed with
        {
            Rounds = Array.ConvertAll(signed.Rounds, round =>
                round with
                {
                    Opinions = Array.ConvertAll(round.Opinions, Shown),
                }
            ),
            Questions = Array.FindAll(signed.Questions, it => !gone.Contains(it.Seq)),
        };

        OpinionView Shown(OpinionView opinion) =>
            hidden.TryGetValue(opinion.Id, out var why)
                ? new OpinionView(opinion.Id, "") { Hidden = opinion.Hidden ?? new OpinionHiding(why, null, null) }
                : opinion with
                {
                    Merged = Array.ConvertAll(opinion.Merged, Shown),
                };
    }

    /// <summary>Those that are neither hidden nor merged, the most wanted first.</summary>
    public async Task<RecordedQuestion[]> Questions(string gathering)
    {
        var entries = await log.Entries(
            $"gathering = {gathering} and kind in ('Question', 'QuestionMerged', 'QuestionAnswered') order by seq",
            default
        );
        if (entries.Length == 0)
        {
            return [];
        }

        var votes = (
            await database.Query<(long Seq, int Votes)>(
                $"""
                select r.seq, count(*) from reaction r join message m on m.gathering = r.gathering and m.seq = r.seq
                where r.gathering = {gathering} and m.kind = 'Question' group by r.seq
                """
            )
        ).ToDictionary();
        var (gone, steps) = (await Gone(gathering), entries.ToLookup(static it => it.Target));
        return
        [
            .. entries
                .Where(it => it is { Kind: EntryKind.Question, Text.Length: > 0 } && !gone.Contains(it.Seq))
                .Where(it => steps[it.Seq].All(static step => step.Kind != EntryKind.QuestionMerged))
                .Select(it => Asked(it, votes.GetValueOrDefault(it.Seq), steps[it.Seq].LastOrDefault()))
                .OrderByDescending(static it => it.Votes),
        ];
    }

    private static RecordedQuestion Asked(Entry question, int votes, Entry? answer) =>
        new(
            question.Seq,
            question.Text!,
            votes,
            answer is null ? null : new NamedPerson(answer.Author!, answer.AuthorName ?? ""),
            answer?.Text
        );

    private async Task<HashSet<long>> Gone(string gathering) =>
        [
            .. await database.Query<long>(
                $"""
                select m.target from message m where m.gathering = {gathering} and m.kind = 'Hidden'
                    and {LogQueries.IsGone($"m.gathering", $"m.target")}
                """
            ),
        ];

    public async Task<bool> IsErased(string gathering) =>
        await database.First<string>($"select id from gathering where id = {gathering} and log_erased_at is not null")
            is not null;
}
