using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>签到表: the people expected, each with room to sign.</summary>
internal sealed class SignInSheet(
    ExpectedPeople expected,
    ShownPeople shownPeople,
    NamesakeHints namesakes,
    Backfills backfills,
    HubCalendar calendar
) : IWebFeature
{
    private const int MaxPeople = 5_000;

    /// <summary>For those who come without being expected.</summary>
    private const int SpareRows = 3;

    /// <summary>A centimetre, in twips.</summary>
    private const uint RowHeight = 567;

    private static readonly WordColumn[] Columns =
    [
        new("序号", 9),
        new("姓名", 24),
        new("所在组织", 29),
        new("签名", 26),
        new("备注", 12),
    ];

    /// <summary>For those who read the roster, and the 党务干事 who prepares the meeting.</summary>
    public static Refusal? Validate(Entrance entrance) =>
        RosterScope.IsPreparingClerk(entrance.Gathering.Info, entrance.Actor)
            ? null
            : RosterScope.AuthorizeRoster(entrance.Gathering.Info, entrance.Actor);

    /// <summary>Null where there are too many people.</summary>
    public async Task<byte[]?> Write(Entrance entrance, CancellationToken cancellation)
    {
        var people = await expected.GetAll(entrance.Gathering, MaxPeople + 1, cancellation);
        if (people.Count > MaxPeople)
        {
            return null;
        }

        var shown = (await shownPeople.To(entrance.Reader, people))
            .OrderBy(static it => UnitOrder.KeyOf(it.Unit), StringComparer.Ordinal)
            .ThenBy(static it => Pinyin.SortKey(it.Name), StringComparer.Ordinal)
            .ToList();
        var hints = await namesakes.Among(entrance.Reader, shown.Select(static it => it.Member));
        // Whoever withholds their name from this reader gets an empty row.
        string[][] rows =
        [
            .. shown.Select(it =>
                new[]
                {
                    NamesakeHint.Name(it.Name, hints.GetValueOrDefault(it.Member)),
                    it.Unit,
                    "",
                    it.Excused ? "请假" : "",
                }
            ),
            .. Enumerable.Repeat<string[]>(["", "", "", ""], people.Count - shown.Count + SpareRows),
        ];
        var note = (await backfills.Among([entrance.Gathering])).GetValueOrDefault(entrance.Id);
        return await HeavyWork.Write(file => Write(file, entrance.Gathering, note, people.Count, rows));
    }

    private void Write(Stream file, GatheringSummary meeting, BackfillNote? note, int count, string[][] rows)
    {
        var info = meeting.Info;
        var title = $"{info.NodeName}{info.Type.Word()}签到表";
        using var word = new WordWriter(file, WordLayout.Record, title, "");
        word.Text(WordStyle.Title, title);
        word.Text(WordStyle.Subtitle, info.Topic);
        word.Text(
            WordStyle.Note,
            $"时间：{MeetingTime.Get(info.OpensAt, meeting.Terms.ClosedAt ?? meeting.Terms.ClosesAt, calendar, note)}\n"
                + $"地点：{info.Place}　　应到{count}人　　实到＿＿＿人"
        );
        word.Table(Columns, rows.Select(static (cells, at) => (string[])[$"{at + 1}", .. cells]), RowHeight);
    }
}
