using System.Net;
using Modules.Dues;
using Platform.Core;
using Web.Tests.Support;
using static Testing.DuesFixture;

namespace Web.Tests.Dues;

public sealed class DuesWorkbookTests(PayingHub paying) : PayingSuite(paying), IClassFixture<PayingHub>
{
    [Fact]
    public async Task The_register_has_each_persons_months_and_adds_up_only_money_that_is_in_the_books()
    {
        var earlier = await Scene.MemberAsync(6_000_00, name: "=1+1");
        await Scene.OnAsync("2026-07-10");
        using var finance = await SignInAsync(Books.Finance);
        var dues = $"/api/nodes/{Books.Id}/dues";
        (
            await finance.PostAsync(
                $"{dues}/paid-until",
                $$"""{"requestId":"{{NewId()}}","members":["{{earlier.Member}}"],"month":"2026-06-01"}"""
            )
        ).Expect(HttpStatusCode.NoContent);
        using var statement = new HttpRequestMessage(
            HttpMethod.Post,
            $"{dues}/transfers?write=true&requestId={NewId()}&fen=5000"
        )
        {
            Content = new StringContent("交易日期,对方户名,交易金额\n2026-07-02,顾心萱,50.00\n"),
        };
        (await finance.SendAsync(statement)).Expect(HttpStatusCode.OK);

        var rows = Sheets(await finance.GetAsync($"{dues}/register.xlsx?year=2026"))[0];

        Assert.Equal(["2026 年党费收缴登记表"], rows[0]);
        Assert.Equal(["序号", "姓名", "所在支部", "缴费基数", "每月应交", "1 月"], rows[2][..6]);
        Assert.Equal(
            ["=1+1", "一支部", "6000.00", "90.00", "此前已交", "未交", "0.00"],
            rows.Single(static it => it.Contains("=1+1"))[1..]
        );
        Assert.Equal(
            ["顾心萱", "一支部", "5000.00", "50.00", "50.00", "未交", "50.00"],
            rows.Single(static it => it.Contains("顾心萱"))[1..]
        );
        Assert.Equal(("合计", "50.00", "50.00"), (rows[5][0], rows[5][6], rows[5][^1]));
        Assert.Contains((await Scene.Dues.Own(earlier)).Notices, static it => it.Kind == DuesNoticeKind.Look);
    }

    [Fact]
    public async Task A_closed_month_comes_as_a_workbook_with_its_vouchers_sums_and_hash()
    {
        await Scene.CashAsync(Member);
        await Scene.EnterAsync(
            Books,
            new(NewId(), FundKind.Income, FundSource.Dues, FundAccount.Interest, 1_05, "=利息")
        );
        await Scene.OnAsync("2026-07-02");
        using var finance = await SignInAsync(Books.Finance);
        var address = $"/api/books/{Books.Id}/closed.xlsx?month=2026-06-01";
        (await finance.GetAsync(address)).Expect(HttpStatusCode.NotFound);
        Done(await Scene.Get<Closing>().Close(Books.Finance, Books.Id, new(NewId(), June, 50_00)));

        var sheets = Sheets(await finance.GetAsync(address));

        var page = (await Scene.Funds.Vouchers(Books.Finance, Books.Id, June, 0))!.Items;
        Assert.Equal(page.Count + 1, sheets[0].Count);
        Assert.Equal(["2026-06-10", "202606-0002", "=利息", "利息", "0.00", "1.05", "东区党委", "党费"], sheets[0][^1]);
        Assert.Equal(["合计", "51.05", "51.05"], sheets[1][^3]);
        var closed = (await Scene.Funds.Read(Books.Finance, Books.Id))!.Books!.Closed[0];
        Assert.EndsWith(closed.Sha256, sheets[1][^1][0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_yearly_workbook_says_how_many_have_paid_as_its_page_does()
    {
        await Scene.MemberAsync();
        await Scene.CashAsync(Member);
        using var finance = await SignInAsync(Books.Finance);

        var rows = Sheets(await finance.GetAsync($"/api/nodes/{Books.Id}/funds/report.xlsx"))[0];

        Assert.Contains(rows, static it => it is ["东区党委：2 名党员中，1 名已交纳。"]);
    }

    /// <summary>The cells that are filled in.</summary>
    private static List<List<string[]>> Sheets(Reply reply)
    {
        using var file = TableFile.Open(new MemoryStream(reply.Expect(HttpStatusCode.OK).Bytes));
        return
        [
            .. file.Tables.Select(static sheet =>
                sheet.Rows.Select(static row => Array.FindAll(row.Cells, static it => it.Length > 0)).ToList()
            ),
        ];
    }
}
