namespace Modules.Elections;

/// <summary>民主评议党员汇总表, alone or as a part of the handbook.</summary>
public static class EvaluationSummary
{
    private static readonly Grade[] Grades = Enum.GetValues<Grade>();

    public static void WriteAlone(Stream file, EvaluationView view)
    {
        var title = $"{view.Evaluation.Year}年度民主评议党员汇总表";
        using var word = new WordWriter(file, WordLayout.Record, title, EvaluationWords.DraftMark(view) ?? "");
        word.Text(WordStyle.Title, title);
        Write(word, view);
        word.Text(WordStyle.Signature, $"\n党支部书记（签字）＿＿＿＿＿＿　{EvaluationWords.BlankDate}");
        WriteCounts(word, view);
    }

    /// <summary>The body, without a title and without the counts of the secret forms.</summary>
    public static void Write(WordWriter word, EvaluationView view)
    {
        if (EvaluationWords.DraftMark(view) is { } mark)
        {
            word.Text(WordStyle.Mark, mark);
        }

        var (year, isCounted) = (
            view.Evaluation.Year,
            view.Evaluation is { Uncounted: false, Stage: > EvaluationStage.Rating }
        );
        word.Text(
            WordStyle.Note,
            isCounted
                ? $"{year}年度：应参加{view.Participants}人，收回测评表{view.Forms}份。"
                : $"{year}年度：应参加{view.Participants}人，测评表份数未记录。"
        );
        word.Facts([
            [("党支部", view.NodeName), ("评议日期", EvaluationWords.DayOf(view))],
            [("评定结果", view.Lines.Length > 0 ? Totals(view) : Announcement(view))],
        ]);
        if (view.Lines.Length > 0)
        {
            word.Text(WordStyle.Caption, "");
            WritePeople(word, view);
        }

        if (view.Evaluation.Stage == EvaluationStage.Review)
        {
            word.Text(WordStyle.Note, "等次已告知本人，异议期未满。");
        }
    }

    public static string Totals(EvaluationView view)
    {
        var graded = Grades.Select(grade =>
            $"{EvaluationWords.Get(grade)}{view.Lines.Count(it => it.Grade == grade)}人"
        );
        var others = view
            .Lines.Where(static it => it.Grade is null)
            .CountBy(it => EvaluationWords.ResultOf(view, it))
            .Select(static it => $"{it.Key}{it.Value}人");
        var probationary = view.People.Count(static it => it.Probationary);
        return $"{string.Join('，', graded.Concat(others))}。"
            + (probationary > 0 ? $"预备党员{probationary}人，不评定等次。" : "")
            + (view.Withheld > 0 ? $"另有{view.Withheld}人不公开，未列入本表。" : "");
    }

    private static string Announcement(EvaluationView view) =>
        (
            view.Excellent.Length > 0
                ? $"优秀：{string.Join('、', view.Excellent.Select(it => NameOf(view, it.Member, it.Name)))}。"
                : ""
        ) + "各人的等次由支委会掌握。";

    private static void WritePeople(WordWriter word, EvaluationView view)
    {
        var lines = view.Lines.ToDictionary(static it => it.Member);
        word.Table(
            [new("序号", 9), new("姓名", 31), new("等次", 16), new("党小组", 20), new("备注", 24, IsText: true)],
            view.People.Select(
                (person, at) =>
                {
                    var line = lines.GetValueOrDefault(person.Member);
                    return new[]
                    {
                        $"{at + 1}",
                        NameOf(view, person.Member, person.Name),
                        line is null ? EvaluationWords.Exempt : EvaluationWords.ResultOf(view, line),
                        person.Group,
                        NoteOn(line),
                    };
                }
            )
        );
    }

    private static string NoteOn(GradeLine? line) =>
        line switch
        {
            null => "预备党员",
            { Exempt: true } => line.Reason!,
            { Dispute: not null, AnsweredAt: null } => "本人有异议，待答复",
            { Earlier.Length: > 0 } => "告知后更正过",
            { IsOffForms: true } => "不公开姓名，只有支委参加了对其的测评",
            _ => "",
        };

    // On a page of their own, so that the branch can hand in the grades without them.
    private static void WriteCounts(WordWriter word, EvaluationView view)
    {
        if (!view.Lines.Any(HasCounts))
        {
            return;
        }

        word.OnNewPage(WordStyle.Heading2, "民主测评票数（由党支部掌握）");
        word.Table(
            [new("姓名", 32), .. Grades.Select(static it => new WordColumn(EvaluationWords.Get(it), 17))],
            view.Lines.Select(RowOf)
        );
        if (!view.Evaluation.OnPaper)
        {
            word.Text(WordStyle.Note, "交表的人不评自己；没交表的人去掉等次居中的一票，以免看出谁交了表。");
        }

        static bool HasCounts(GradeLine line) => line.Counts?.Sum() > 0;

        string[] RowOf(GradeLine line) =>
            [
                NameOf(view, line.Member, line.Name),
                .. Grades.Select(it => HasCounts(line) ? $"{line.Counts![(int)it]}" : "—"),
            ];
    }

    private static string NameOf(EvaluationView view, string member, string name) =>
        NamesakeHint.Name(name, view.Namesakes.GetValueOrDefault(member));
}
