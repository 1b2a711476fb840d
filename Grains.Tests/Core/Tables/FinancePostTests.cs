using Platform.Core;

namespace Grains.Tests.Core;

public sealed class FinancePostTests
{
    [Theory]
    [InlineData("", "财务", null)]
    [InlineData("", "远山集团党委财务", "b-r")]
    [InlineData(",工号,部门", "财务官", "b-q")]
    [InlineData(",工号,部门", "财务", null)]
    [InlineData(",备注", "财务", null)]
    public void The_finance_officer_of_an_export_is_stored_and_a_job_title_is_not(
        string lastHeadings,
        string post,
        string? node
    )
    {
        var text = $"""
            组织路径,姓名,类别,手机,入党日期,组织关系,职务{lastHeadings}
            远山集团党委/总部机关党委/青禾党支部,沈砚,正式党员,,2016-03-05,在册,{post}
            """;

        var offices = HandwrittenTables.Check(text, TableChoices.None).Good().Offices;

        Assert.Equal(node is null ? [] : [(Role.Finance, node)], offices.Select(static it => (it.Role, it.Node)));
    }
}
