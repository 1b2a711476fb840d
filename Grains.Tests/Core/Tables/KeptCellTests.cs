using Platform.Core;
using Platform.Organisation;
using static Grains.Tests.Core.HandwrittenTables;

namespace Grains.Tests.Core;

/// <summary>The further columns that an office chooses to keep.</summary>
public sealed class KeptCellTests
{
    [Fact]
    public void Only_chosen_columns_are_kept_and_they_still_speak_against_a_default()
    {
        const string text = "姓名,民族,学历,备注,备注\n甲一,汉族,大学,积极分子,＝不是公式";

        var member = Assert.Single(Check(text, Keeping("民族", "备注")).Good().Members);

        Assert.Equal([new("民族", "汉族"), new("备注", "积极分子"), new("备注 2", "＝不是公式")], member.Kept);
        Assert.Equal(Category.Activist, member.Category);
        Assert.Empty(Check(text).Good().Members[0].Kept);
    }

    [Theory]
    [InlineData("99010119700101000x")]
    [InlineData("证件号９９０１０１１９７００１０１０００１，已核")]
    [InlineData("990101 1970 0101 0001")]
    [InlineData("990101700101001")]
    [InlineData("990101********000X")]
    [InlineData("9.90101E+17")]
    public void An_identity_card_number_is_never_kept_whatever_its_heading(string number)
    {
        var verdict = Check(
            $"姓名,编码,其他\n甲一,{number},{number}\n乙二,{number},骨干\n丙三,9901011970010100,劳模",
            Keeping("编码", "其他")
        );

        Assert.Equal(
            ["骨干", "劳模"],
            verdict.Good().Members.SelectMany(static it => it.Kept).Select(static it => it.Text)
        );
        Assert.Equal(["编码"], verdict.Preview.Note("identity-column").Items);
        Assert.Equal(["甲一：其他"], verdict.Preview.Note("identity-cell").Items);
    }

    [Fact]
    public void Nor_is_one_stored_as_a_staff_number()
    {
        var verdict = Check("姓名,工号\n甲一,99010119700101000X");

        Assert.Null(verdict.Good().Members[0].StaffNumber);
        Assert.Equal(["甲一：工号"], verdict.Preview.Note("identity-cell").Items);
    }

    [Fact]
    public void The_kept_columns_of_an_export_are_kept_again_and_decide_nothing()
    {
        var plan = Check(
                "姓名,类别,附加信息：手机,附加信息：支部书记,附加信息：转出时间\n甲一,正式党员,13900010001,是,2020.05"
            )
            .Good();

        var member = Assert.Single(plan.Members);
        Assert.Equal(["手机", "支部书记", "转出时间"], member.Kept.Select(static it => it.Heading));
        Assert.Equal((null, 0), (member.Phone, plan.Offices.Count));
    }

    private static TableChoices Keeping(params string[] headings) =>
        Branch with
        {
            Columns = [.. headings.Select(static it => new ColumnChoice(it, Field: RosterColumn.Kept.Id))],
        };
}
