namespace Modules.Cases;

internal sealed class SuggestionData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Suggestions];

    private static MyDataPart Suggestions =>
        MyDataPart.OpenToUnconfirmed(
            "suggestions",
            "建议",
            ["case_suggestion", "suggestion", "suggestion_follower"],
            """
            select s.text, s.at, c.state, c.due_at, c.answered_at from case_suggestion s
                join case_file c on c.id = s.file where s.member = @Member order by s.at
            """
        );
}
