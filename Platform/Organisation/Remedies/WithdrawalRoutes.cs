using Platform.Http;

namespace Platform.Organisation;

/// <summary>Officers withdraw what was decided about a member.</summary>
[Tags("Roster changes")]
[OpenToUnconfirmed]
public sealed class WithdrawalRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/members/{id}/decisions", List).Shows(Shown.Roster, RemedyActions.Look);
        api.MapLazyPost(
            "/members/{id}/decisions/withdraw",
            async (string id, WithdrawDecision request, Acting acting, WithdrawalService withdrawals) =>
                Answers.Done(await withdrawals.Withdraw(acting, id, request))
        );
    }

    private static async Task<Answer<WithdrawableView>> List(
        string id,
        Acting acting,
        WithdrawalService withdrawals,
        Showing showing
    )
    {
        if (await withdrawals.List(acting, id) is not { } decisions)
        {
            return CommonRefusals.NotFound;
        }

        return showing.WithAccessLog(new WithdrawableView(decisions), decisions.Length > 0 ? id : null);
    }
}

public sealed record WithdrawableView(WithdrawableDecision[] Decisions);
