using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Reads the working copy of a record: what the meeting itself knows, with everything that was typed over it.</summary>
public sealed class RecordQueries(HubDatabase database, ProceedingsQueries proceedings, LogQueries log) : IFeature
{
    /// <param name="signed">The newest signed version. It still has the speakers once the log is erased.</param>
    public async Task<RecordText> Working(GatheringSummary meeting, MinutesVersion? signed)
    {
        var fields = new OrderedDictionary<string, string>();
        RecordField[] layers =
        [
            .. signed?.Body.Record?.Fields ?? [],
            .. RemarksOf(signed),
            .. await Own(meeting, withSpeakers: signed is null),
            .. await Typed(meeting.Info.Id),
        ];
        foreach (var (key, text) in layers)
        {
            fields[key] = text;
        }

        return new RecordText([.. fields.Select(static it => new RecordField(it.Key, it.Value))]);
    }

    /// <summary>A version from before records had fields reads as the meeting's own, which its signature froze.</summary>
    public async Task<RecordText> Signed(GatheringSummary meeting, MinutesVersion signed) =>
        new([.. signed.Body.Record?.Fields ?? [.. await Own(meeting, withSpeakers: false)], .. RemarksOf(signed)]);

    public Task<IReadOnlyList<RecordField>> Typed(string gathering) =>
        database.Query<RecordField>(
            $"""select field as "key", text from minutes_field where gathering = {gathering} order by nth, field"""
        );

    /// <summary>Changes no row unless the field still holds <paramref name="was"/>, or has never been typed in.</summary>
    /// <param name="isSigned">Until then a gist stays where the room writes it too.</param>
    internal static Sql Write(string gathering, RecordField field, string was, bool isSigned) =>
        !isSigned && RecordKeys.GistOf(field.Key) is { } item
            ? WriteGist(gathering, item, field.Text, was)
            : WriteField(gathering, field, was);

    /// <summary>A version keeps its remarks apart from its fields, because a signature may bring its own.</summary>
    private static RecordField[] RemarksOf(MinutesVersion? signed) =>
        signed is { Body.Remarks: { Length: > 0 } text } ? [new RecordField(RecordKeys.Remarks, text)] : [];

    private static Sql WriteGist(string gathering, int item, string text, string was) =>
        $"""
            insert into agenda_gist (gathering, item, text) values ({gathering}, {item}, {text})
            on conflict (gathering, item) do update set text = excluded.text where agenda_gist.text = {was}
            """;

    private static Sql WriteField(string gathering, RecordField field, string was) =>
        $"""
            insert into minutes_field (gathering, field, text, nth)
            values ({gathering}, {field.Key}, {field.Text},
                (select coalesce(max(f.nth), 0) + 1 from minutes_field f where f.gathering = {gathering}))
            on conflict (gathering, field) do update set text = excluded.text where minutes_field.text = {was}
            """;

    private async Task<List<RecordField>> Own(GatheringSummary meeting, bool withSpeakers)
    {
        var (info, plan) = (meeting.Info, meeting.Terms.Proceedings);
        return
        [
            new(RecordKeys.Place, info.Place),
            new(RecordKeys.Recorder, plan.Recorder?.Name ?? ""),
            .. meeting.IsEnteredLate
                ? [new RecordField(RecordKeys.Chair, plan.Chair?.Name ?? info.SummonerName)]
                : Array.Empty<RecordField>(),
            .. plan.Agenda.Select(
                static (item, index) => new RecordField($"{RecordKeys.Title}{index + 1}", item.Title)
            ),
            .. (await proceedings.Gists(info.Id)).Select(static it => new RecordField(
                $"{RecordKeys.Text}{it.Item}",
                it.Text
            )),
            // Only those who attended a 生活会 may read its log.
            .. withSpeakers && !info.Type.IsLifeMeeting() ? await Speakers(info.Id) : [],
        ];
    }

    /// <summary>Who was given the floor, once for each item.</summary>
    private async Task<List<RecordField>> Speakers(string gathering)
    {
        var entries = await log.Entries(
            $"gathering = {gathering} and kind in ('FloorGiven', 'Proceedings') order by seq",
            default
        );
        var (speakers, seen, item) = (new List<RecordField>(), new HashSet<(int, string?)>(), 0);
        foreach (var entry in entries)
        {
            item = entry.Proceedings?.Current ?? item;
            if (entry is { Kind: EntryKind.FloorGiven, Text: { } name } && seen.Add((item, entry.Subject)))
            {
                speakers.Add(new RecordField($"{RecordKeys.Speaker}{item}/t{entry.At.Ms()}-{entry.Seq}", name));
            }
        }

        return speakers;
    }
}
