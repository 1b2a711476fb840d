using Platform.Http;

namespace Web.Tests.Core;

public sealed class UnitOrderTests
{
    [Fact]
    public void Groups_stand_in_the_order_of_their_numbers()
    {
        string[] ordered =
        [
            "车间党小组",
            "第一党小组",
            "第二党小组",
            "第3党小组",
            "第十党小组",
            "第11党小组",
            "第十二党小组",
            "第二十党小组",
            "机关党小组",
        ];

        Assert.Equal(ordered, ordered.Reverse().OrderBy(UnitOrder.KeyOf, StringComparer.Ordinal));
    }
}
