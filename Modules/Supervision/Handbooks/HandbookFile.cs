using Modules.Meetings;

namespace Modules.Supervision;

/// <summary>支部工作手册 as a Word file: the cover, the contents, the people, the records by kind, and the year's figures.</summary>
internal static class HandbookFile
{
    /// <summary>These have a chapter even without a meeting, as in a printed handbook.</summary>
    private static readonly GatheringType[] Usual =
    [
        GatheringType.BranchMeeting,
        GatheringType.BranchCommittee,
        GatheringType.GroupMeeting,
        GatheringType.Lesson,
        GatheringType.ThemeDay,
        GatheringType.OrganisationalLife,
    ];

    private static readonly WordColumn[] Index =
    [
        new("序号", 8),
        new("日期", 20),
        new("主题", 35, IsText: true),
        new("应到", 8),
        new("实到", 8),
        new("备注", 21),
    ];

    public static void Write(Stream file, Handbook book, HubCalendar calendar)
    {
        var title = $"{book.Branch.Name}工作手册（{book.Title}）";
        using var word = new WordWriter(file, WordLayout.Record, title, title);
        var frame = new HandbookFrame(word, book, calendar);
        frame.Cover();
        word.Contents();
        new PeopleChapters(word, book, calendar).Write();
        ForEachYear("工作计划", onNewPage: false, static it => it.Plan());
        var hasRoom = false;
        foreach (var kind in Usual.Union(book.Meetings.Select(static it => it.Line.Kind).Order()))
        {
            var meetings = Array.FindAll(book.Meetings, it => it.Line.Kind == kind);
            word.Chapter($"{kind.Word()}记录", onNewPage: !hasRoom);
            var within = Array.FindAll(book.Meetings, it => it.Line.Also.Contains(kind));
            foreach (var line in within.Select(static it => it.Line))
            {
                word.Text(
                    WordStyle.Note,
                    $"{WordText.Date(calendar.DateOf(line.At))}“{line.Topic}”与{line.Kind.Word()}合并举行，见{line.Kind.Word()}记录。"
                );
            }

            if (meetings.Length > 0 || within.Length == 0)
            {
                WriteMeetings(word, meetings, calendar);
            }

            hasRoom = Array.TrueForAll(meetings, static it => it.Record is null);
        }

        ForEachYear("谈心谈话", onNewPage: !hasRoom, static it => it.Talks());
        ForEachYear("对照检查材料登记", onNewPage: false, static it => it.Reviews());
        ForEachYear("整改清单", onNewPage: false, static it => it.Rectifications());
        new FigureChapters(word, book).Write();
        ForEachYear("工作总结", onNewPage: true, static it => it.Summary());
        ForEachYear("书记述职", onNewPage: true, static it => it.Debriefs());
        if (book is { Years: [.., var last], Branch.EndedAt: null })
        {
            word.Chapter($"{last.Year + 1}年度工作计划", onNewPage: last.NextPlan.Meetings.Length > 0);
            new YearPages(word, book, last, calendar).NextPlan();
        }

        frame.Inspection();

        void ForEachYear(string chapter, bool onNewPage, Action<YearPages> write)
        {
            foreach (var year in book.Years)
            {
                word.Chapter($"{year.Year}年度{chapter}", onNewPage);
                write(new YearPages(word, book, year, calendar));
            }
        }
    }

    private static void WriteMeetings(WordWriter word, HandbookMeeting[] meetings, HubCalendar calendar)
    {
        if (meetings.Length == 0)
        {
            word.Text(WordStyle.Note, "这段时间没有记录。");
            return;
        }

        word.Table(
            Index,
            meetings.Select(
                (it, at) =>
                    new[]
                    {
                        $"{at + 1}",
                        calendar.DateOf(it.Line.At).InFigures(),
                        it.Line.Topic,
                        $"{it.Line.Expected}",
                        $"{it.Line.Present}",
                        NoteOn(it),
                    }
            )
        );
        foreach (var meeting in meetings)
        {
            if (meeting.Record is { } record)
            {
                // Not its number, which follows the order of entry and so jumps after a 补录.
                word.OnNewPage(
                    WordStyle.Heading2,
                    $"{record.Organisation}{record.Kind}记录（{WordText.Date(record.Day)}）".Replace(
                        "党小组党小组会",
                        "党小组会议",
                        StringComparison.Ordinal
                    )
                );
                RecordPage.Write(word, record, meeting.Photos);
            }
        }
    }

    private static string NoteOn(HandbookMeeting meeting)
    {
        string?[] notes =
        [
            meeting.Line.EnteredLate ? LedgerWords.Late(meeting.Line) : null,
            meeting.Line switch
            {
                { ForYear: null } => null,
                { Kind: GatheringType.OrganisationalLife or GatheringType.DemocraticLife } it =>
                    $"计入{it.ForYear}年度",
                var it => $"其中的述职、评议计入{it.ForYear}年度",
            },
            !meeting.IsOwn ? $"{meeting.Line.Host}召集"
            : !meeting.Line.Signed ? "未签署，未收入"
            : meeting.Record is null ? "无权查看，未收入"
            : null,
        ];
        return string.Join('；', notes.OfType<string>());
    }
}
