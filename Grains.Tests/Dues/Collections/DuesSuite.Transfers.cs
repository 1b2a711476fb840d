using System.Text;
using Modules.Dues;
using Platform.Core;
using static Testing.DuesFixture;

namespace Grains.Tests.Dues;

/// <summary>This part: statements. The layouts are those of the providers; the lines are made up.</summary>
public abstract partial class DuesSuite
{
    private const string WeChatHead =
        "微信支付账单明细,,,,,,,,\n微信昵称：[小沈],,,,,,,,\n"
        + "起始时间：[2026-06-01 00:00:00] 终止时间：[2026-06-09 23:59:59],,,,,,,,\n导出类型：[全部],,,,,,,,\n,,,,,,,,\n"
        + "共4笔记录,,,,,,,,\n收入：3笔 150.00元,,,,,,,,\n支出：1笔 50.00元,,,,,,,,\n注：,,,,,,,,\n,,,,,,,,\n"
        + "----------------------微信支付账单明细列表--------------------,,,,,,,,\n"
        + "交易时间,交易类型,交易对方,商品,收/支,金额(元),支付方式,当前状态,交易单号,商户单号,备注\n";

    public static TheoryData<string, string> StatementLayouts =>
        new()
        {
            {
                "utf-8",
                WeChatHead
                    + "2026-06-05 08:12:40,转账,何静,\"转账备注:6月党费\",收入,¥50.00,/,已存入零钱,1000050001202606050001\t,/\t,\"/\"\n"
                    + "2026-06-06 09:00:00,转账,罗健,\"/\",支出,¥50.00,零钱,对方已收钱,1000050001202606060002\t,/\t,\"/\"\n"
                    + "2026-06-07 09:00:00,转账,罗健,\"/\",收入,¥50.00,/,已全额退款,1000050001202606070003\t,/\t,\"/\"\n"
                    + "2026-06-08 09:00:00,转账-退款,罗健,\"/\",收入,¥50.00,零钱,已存入零钱,1000050001202606080004\t,/\t,\"/\"\n"
                    + "2026-06-08 10:00:00,零钱提现,罗健,\"/\",/,¥50.00,零钱,提现已到账,1000050001202606080005\t,/\t,\"/\"\n"
            },
            {
                "GBK",
                "------------------------------------------------------------------------------------\r\n导出信息：\r\n姓名：沈行莹\r\n"
                    + "起始时间：[2026-06-01 00:00:00]    终止时间：[2026-06-09 23:59:59]\r\n共3笔记录\r\n\r\n"
                    + "------------------------支付宝支付科技有限公司  电子客户回单------------------------\r\n"
                    + "交易时间,交易分类,交易对方,对方账号,商品说明,收/支,金额,收/付款方式,交易状态,交易订单号,商家订单号,备注,\n"
                    + "2026-06-05 08:12:40,转账红包,何静,139******01,党费,收入,50.00,,交易成功,20260605200040011100\t,\t,,\n"
                    + "2026-06-06 08:12:40,退款,罗健,/,退款-书,不计收支,50.00,余额,退款成功,20260606200040011101\t,\t,,\n"
                    + "2026-06-07 08:12:40,转账红包,罗健,/,转账,收入,50.00,,交易关闭,20260607200040011102\t,\t,,\n"
            },
            {
                "GBK",
                "支付宝交易记录明细查询\n账号:[shen@example.com]\n起始日期:[2026-06-01 00:00:00]    终止日期:[2026-06-10 00:00:00]\n"
                    + "---------------------------------交易记录明细列表------------------------------------\n"
                    + "交易号      ,商家订单号    ,交易创建时间    ,付款时间    ,最近修改时间    ,交易来源地  ,类型    ,交易对方    ,商品名称    ,金额（元）  ,收/支   ,交易状态   ,服务费（元）  ,成功退款（元） ,备注    ,资金状态   ,\n"
                    + "20260605200040011100\t,\t,2026-06-05 08:12:40 ,2026-06-05 08:12:41 ,2026-06-05 08:12:41 ,其他  ,即时到账交易  ,何静  ,党费  ,50.00  ,收入  ,交易成功  ,0.00  ,0.00  ,   ,已收入  ,\n"
                    + "20260606200040011101\t,\t,2026-06-06 08:12:40 ,2026-06-06 08:12:41 ,2026-06-06 08:12:41 ,其他  ,即时到账交易  ,罗健  ,党费  ,50.00  ,收入  ,交易成功  ,0.00  ,50.00  ,   ,已收入  ,\n"
                    + "------------------------------------------------------------------------------------\n共2笔记录\n已收入:2笔,100.00元\n导出时间:[2026-06-10 09:00:00]    用户:沈行莹\n"
            },
            {
                "utf-8",
                "中国建设银行个人活期账户全部交易明细\n序号,摘要,币别,钞汇,交易日期,交易金额,账户余额,交易地点/附言,对方账号与户名\n"
                    + "1,转账存入,人民币元,钞,20260605,50.00,\"2,050.00\",党费,6217000000000000001/何静\n"
                    + "2,转账支取,人民币元,钞,20260606,-50.00,\"2,000.00\",,6217000000000000002/罗健\n"
            },
            {
                "GBK",
                "账号,账户名称,交易时间,借方发生额（支取）,贷方发生额（收入）,余额,币种,对方户名,对方账号,记账日期,摘要,备注,账户明细编号-交易流水号\n"
                    + "33050100,东区党委,20260605 08:12:40,0.00,50.00,50.00,人民币,何静,62170001,20260605,转账,党费,1-330A\n"
                    + "33050100,东区党委,20260606 08:12:40,50.00,0.00,0.00,人民币,罗健,62170002,20260606,转账,,2-330B\n"
            },
            {
                "utf-8",
                "明细查询文件下载\n\n卡号: 6222****0001,\"卡别名: \"\n\n"
                    + "交易日期,摘要,交易场所,钞/汇,交易金额(收入),交易金额(支出),交易币种,记账金额(收入),记账金额(支出),记账币种,余额,对方户名\n"
                    + "2026-06-05\t,\"他行汇入\",\"\",钞,\"-\",\"-\",-,\"50.00\t\",\"\",人民币,\"1,050.00\",\"何静\t\"\n"
                    + "2026-06-06\t,\"转账\",\"\",钞,\"-\",\"-\",-,\"\",\"50.00\t\",人民币,\"1,000.00\",\"罗健\t\"\n"
                    + "人民币合计,,,,,,,50.00,50.00,,,\n"
            },
        };

    [Theory]
    [MemberData(nameof(StatementLayouts))]
    public async Task A_statement_books_what_came_in_and_stayed_and_imported_again_books_nothing(
        string encoding,
        string text
    )
    {
        var (paid, other) = (await _scene.MemberAsync(name: "何静"), await _scene.MemberAsync(name: "罗健"));
        var bytes = (CodePagesEncodingProvider.Instance.GetEncoding(encoding) ?? Encoding.UTF8).GetBytes(text);

        var (_, read) = await TransfersAsync(bytes);
        Assert.Empty(read!.Preview.Problems);
        Assert.Equal([(MatchState.Matched, paid.Member)], read.Lines.Select(static it => (it.State, it.Member)));
        Assert.Equal(DuesState.Due, (await _scene.MonthAsync(paid)).State);
        Done((await TransfersAsync(bytes, read.Fen)).Item1);

        var (refusal, again) = await TransfersAsync(bytes, read.Fen);
        Assert.Equal((CollectionRefusals.NoMatches, MatchState.Booked), (refusal, Assert.Single(again!.Lines).State));
        Assert.Equal(June.AddDays(4), Assert.Single((await _scene.Dues.Own(paid)).Receipts).ReceivedOn);
        Assert.Equal(DuesState.Due, (await _scene.MonthAsync(other)).State);
        Assert.Equal(50_00, (await _scene.BalancesAsync()).On(FundAccount.Bank));
    }

    [Fact]
    public async Task Namesakes_nicknames_odd_amounts_and_what_was_entered_by_hand_are_booked_only_once_confirmed()
    {
        var people = new List<Actor>();
        foreach (var name in new[] { "张伟", "张伟", "何永军", "罗健", "卢博", "熊若" })
        {
            people.Add(await _scene.MemberAsync(name: name));
        }

        await _scene.CashAsync(people[4]);
        var bytes = WeChat(
            ("张伟", "50", ""),
            ("风清扬(**军)", "50", ""),
            ("罗健", "60", ""),
            ("卢博", "50", ""),
            ("熊若", "20", ""),
            ("罗健", "50", "替熊若交")
        );

        var (_, read) = await TransfersAsync(bytes);

        Assert.Equal(
            [
                (MatchState.Namesakes, 2),
                (MatchState.Unknown, 1),
                (MatchState.OddAmount, 1),
                (MatchState.Ahead, 1),
                (MatchState.NoFit, 1),
                (MatchState.Unknown, 2),
            ],
            read!.Lines.Select(static it => (it.State, it.Candidates.Length))
        );
        Assert.Equal((0, people[2].Member), (read.Fen, read.Lines[1].Candidates[0]));
        SamePersonChoice[] answers =
        [
            .. new[] { (0, 1), (1, 2), (2, 3), (5, 5) }.Select(it => new SamePersonChoice(
                "",
                read.Lines[it.Item1].Line,
                people[it.Item2].Member
            )),
        ];
        Assert.Equal(CollectionRefusals.LineChanged, (await TransfersAsync(bytes, 200_00, answers)).Item1);
        Done((await TransfersAsync(bytes, 210_00, answers)).Item1);
        Assert.Equal(people[0].Member, Assert.Single(LinesOf(await SheetAsync())).Member);
        Assert.Equal(10_00, Assert.Single((await _scene.Dues.Own(people[3])).Receipts).Covers.Extra);
    }

    [Fact]
    public async Task Two_transfers_of_one_person_pay_two_months_and_can_be_imported_again_once_reversed()
    {
        var member = await _scene.MemberAsync(name: "何静");
        await _scene.OnAsync("2026-07-10");
        var bytes = Encoding.UTF8.GetBytes("交易日期,对方户名,交易金额\n2026-07-02,何静,50\n2026-07-02,何静,50\n");
        Done((await TransfersAsync(bytes, 100_00)).Item1);
        Assert.Equal(2, (await _scene.Dues.Own(member)).Receipts.Count);

        await _scene.EnterAsync(Branch, new(NewId(), FundKind.Void, Subject: (await SheetAsync()).Collections[0].Id));
        Assert.Equal(0, (await _scene.BalancesAsync()).On(FundAccount.Bank));
        Done((await TransfersAsync(bytes, 100_00)).Item1);

        Assert.Equal(DuesState.Paid, (await _scene.MonthAsync(member, 7)).State);
    }

    [Fact]
    public async Task The_officers_own_transfer_is_asked_for_once_however_often_it_is_imported()
    {
        var officer = await _scene.MemberAsync(name: "沈行莹", roles: Role.Finance);
        var bytes = WeChat(("沈行莹", "50", ""));

        Done((await TransfersAsync(bytes, 50_00, actor: officer)).Item1);
        Assert.Equal(CollectionRefusals.NoMatches, (await TransfersAsync(bytes, 50_00, actor: officer)).Item1);
        Done(
            await DecideAsync(
                Branch.Secretary,
                Assert.Single((await _scene.WorklistAsync(Branch.Secretary)).Requests).Id
            )
        );

        Assert.Equal(MatchState.Booked, Assert.Single((await TransfersAsync(bytes)).Item2!.Lines).State);
    }

    [Fact]
    public async Task A_statement_with_an_unreadable_amount_names_its_line_and_books_nothing()
    {
        var member = await _scene.MemberAsync(name: "何静");

        var (_, read) = await TransfersAsync(WeChat(("何静", "50", ""), ("罗健", "五十", "")), 50_00);

        Assert.True(read is { Imported: false, Preview.Problems: [{ Kind: "amount", Places: [{ Line: 14 }] }] });
        Assert.Equal(DuesState.Due, (await _scene.MonthAsync(member)).State);
    }

    private static byte[] WeChat(params (string Party, string Yuan, string Remark)[] lines) =>
        Encoding.UTF8.GetBytes(
            WeChatHead
                + string.Concat(
                    lines.Select(
                        static (it, nth) =>
                            $"2026-06-05 08:00:00,转账,{it.Party},{it.Remark},收入,¥{it.Yuan},/,已收钱,10000500{nth}\t,/,/\n"
                    )
                )
        );

    /// <param name="fen">Books the matches, which have this sum.</param>
    private async Task<(Refusal?, TransferImport?)> TransfersAsync(
        byte[] bytes,
        long? fen = null,
        SamePersonChoice[]? answers = null,
        Actor? actor = null
    )
    {
        using var file = TableFile.Open(new MemoryStream(bytes));
        return await _scene
            .Get<TransferImports>()
            .Import(
                actor ?? Branch.Finance,
                Branch.Id,
                file,
                new() { SamePeople = answers ?? [] },
                fen is null ? null : new(NewId(), fen)
            );
    }
}
