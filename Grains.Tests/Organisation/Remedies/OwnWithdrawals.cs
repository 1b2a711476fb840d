using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Organisation;

/// <summary>For the suites of features whose decisions an officer can withdraw.</summary>
internal static class OwnWithdrawals
{
    /// <summary>The officer withdraws everything about the member that they may. Answers the kinds.</summary>
    public static async Task<RemedyKind[]> WithdrawAllAsync(this GrainsOverStorage hub, Actor officer, Actor member)
    {
        var withdrawals = hub.Services.GetRequiredService<WithdrawalService>();
        var decisions = await withdrawals.List(officer, member.Member) ?? [];
        foreach (var it in decisions)
        {
            Assert.Null(await withdrawals.Withdraw(officer, member.Member, new(Scene.Id("r-"), it.Key, "点错了")));
        }

        Assert.Empty(await withdrawals.List(officer, member.Member) ?? []);
        return [.. decisions.Select(static it => it.Kind).Order()];
    }
}
