namespace Modules.Elections;

/// <summary>民主评议党员登记表: a page for each person. What Hub does not know is left for the pen.</summary>
internal static class EvaluationForms
{
    public static void Write(Stream file, EvaluationView view, EvaluatedPerson[] people)
    {
        var title = $"{view.Evaluation.Year}年度民主评议党员登记表";
        using var word = new WordWriter(file, WordLayout.Record, title, "");
        foreach (var person in people)
        {
            word.OnNewPage(WordStyle.Title, title);
            if (EvaluationWords.DraftMark(view) is { } mark)
            {
                word.Text(WordStyle.Mark, mark);
            }

            WritePage(word, view, person);
        }
    }

    private static void WritePage(WordWriter word, EvaluationView view, EvaluatedPerson person)
    {
        var line = view.Lines.Append(view.Own).FirstOrDefault(it => it?.Member == person.Member);
        var result = line is null ? "" : EvaluationWords.ResultOf(view, line);
        word.Form(
            [
                [
                    ("姓　名", NamesakeHint.Name(person.Name, view.Namesakes.GetValueOrDefault(person.Member))),
                    ("入党日期", person.JoinedOn is { } joined ? WordText.Date(joined) : ""),
                ],
                [("党支部", view.NodeName), ("党小组", person.Group)],
                [
                    ("支部职务", string.Join('、', person.Posts.Select(RosterPost.Word))),
                    ("评议日期", EvaluationWords.DayOf(view)),
                ],
                [("评定等次", person.Probationary ? "预备党员不评定等次" : result)],
            ],
            [
                new("个人自评", "", Height: 2600),
                new("党员互评\n意见", "", Height: 1400),
                new(
                    "党支部\n评定意见",
                    OpinionOn(line),
                    Height: 1900,
                    $"负责人（签字）　　　　　　{EvaluationWords.BlankDate}"
                ),
                new("本人意见", DisputeOf(line), Height: 1400, $"本人（签字）　　　　　　{EvaluationWords.BlankDate}"),
                new("上级党组织意见", "", Height: 1400, $"（盖章）　　　　　　{EvaluationWords.BlankDate}"),
            ]
        );
    }

    private static string OpinionOn(GradeLine? line) =>
        line is { Grade: not null, Earlier: [.., var earlier] }
            ? $"{line.Reason}\n（原为{EvaluationWords.Get(earlier.Grade)}，由{earlier.ReplacedBy}更正）"
            : line?.Reason ?? "";

    private static string DisputeOf(GradeLine? line) =>
        line?.Dispute is { } dispute ? $"异议：{dispute}（{(line.AnsweredAt is null ? "待答复" : "已复核")}）" : "";
}
