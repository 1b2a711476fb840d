namespace Modules.Supervision;

internal sealed class SecretaryFileData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Goals, Debriefs, FileObjections];

    private static MyDataPart Goals =>
        MyDataPart.OpenToUnconfirmed(
            "goals",
            "年度目标",
            ["goal"],
            """
            select g.year, n.name as organisation, g.text, g.mark, g.reason, g.reply, g.at from goal g
                join node n on n.id = g.node where g.member = @Member order by g.at, g.id
            """
        );

    private static MyDataPart Debriefs =>
        MyDataPart.OpenToUnconfirmed(
            "debriefs",
            "述职报告",
            ["debrief_part"],
            "select year, part, text, at from debrief_part where member = @Member and text <> '' order by year, part"
        );

    private static MyDataPart FileObjections =>
        MyDataPart.OpenToUnconfirmed(
            "fileObjections",
            "书记档案有误",
            ["file_objection"],
            """
            select year, figure, text, at, answer, answered_at from file_objection where member = @Member order by at
            """
        );
}
