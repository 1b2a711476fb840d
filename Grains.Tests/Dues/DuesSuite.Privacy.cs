using Grains.Dues;
using Grains.Funds;
using Grains.Rules;
using static Testing.DuesScene;

namespace Grains.Tests.Dues;

/// <summary>Indirect ways to learn or change what somebody pays.</summary>
public abstract partial class DuesSuite
{
    private static readonly DateOnly July = June.AddMonths(1);

    [Fact]
    public async Task From_the_fifth_payer_on_each_payment_is_in_the_sums_of_the_branch_and_the_levels_above_at_once()
    {
        foreach (var (nth, member) in (await MembersAsync(7)).Index())
        {
            await _scene.CashAsync(member);
            foreach (var level in new[] { Branch, Committee, _scene.Root })
            {
                Assert.Equal((nth < 4 ? null : (nth + 1) * 50_00, null), (await SumsAsync(level.Secretary, June))[0]);
            }
        }
    }

    [Fact]
    public async Task A_secretary_does_not_see_the_sum_grow_by_what_one_named_latecomer_pays()
    {
        var (late, others) = (await _scene.MemberAsync(4_321_00), await MembersAsync(10));
        await Task.WhenAll(others[..5].Select(it => _scene.CashAsync(it, 100_00, July)));
        await _scene.OnAsync("2026-07-01");
        Assert.Equal([(250_00, null)], await SumsAsync(Branch.Secretary, July));
        await _scene.CashAsync(late, 86_42, July);
        Assert.Equal([(200_00, 300_00)], await SumsAsync(Branch.Secretary, June));
        Assert.Equal([(200_00, 300_00)], await SumsAsync(Branch.Secretary, July));
    }

    [Fact]
    public async Task A_secretary_does_not_see_the_sum_fall_by_the_receipt_they_voided()
    {
        var member = await _scene.MemberAsync();
        await PayersAsync(5, Branch);
        await _scene.CashAsync(member);
        await _scene.EnterAsync(Branch, new(NewId(), FundKind.Void, Subject: (await _scene.MonthAsync(member)).Receipt));
        Assert.Equal([(200_00, 300_00)], await SumsAsync(Branch.Secretary, June));
    }

    [Fact]
    public async Task Two_paid_months_that_differ_by_one_member_do_not_show_what_that_member_pays()
    {
        var other = await _scene.UnitAsync(Committee, name: "二支部");
        var (newcomer, neighbours) = (await _scene.MemberAsync(4_321_00, other), await MembersAsync(10, other));
        await Task.WhenAll((await MembersAsync(5)).Concat(neighbours[..5]).Select(it => _scene.CashAsync(it, 100_00, July)));
        await ChangeAsync(newcomer, Branch.Id);
        await _scene.CashAsync(newcomer, 86_42, July);
        await _scene.OnAsync("2026-07-02");

        Assert.Equal([(200_00, 300_00)], await SumsAsync(Branch.Secretary, July));
        Assert.Equal([(543_21, null), (200_00, 300_00), (200_00, 300_00)], await SumsAsync(Committee.Secretary, July));
        Assert.Equal([(543_21, null), (293_21, null), (250_00, null)], await SumsAsync(Committee.Finance, July));
    }

    private async Task<List<Actor>> MembersAsync(int count, DuesUnit? at = null)
    {
        var members = new List<Actor>();
        while (members.Count < count)
        {
            members.Add(await _scene.MemberAsync(at: at));
        }

        return members;
    }

    private async Task<List<(long? Fen, long? Below)>> SumsAsync(Actor officer, DateOnly month) =>
        [.. (await _scene.Get<DuesDesk>().Read(officer, officer.Offices[0].Node, month))!.Sums.Select(static it => (it.Fen, it.Below))];
}
