using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Platform.Http;

/// <summary>How long data is kept, for operators; and what a member can take back.</summary>
[Tags("Retention")]
[OpenToUnconfirmed]
public sealed class RetentionRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        var system = api.MapAdmin(Duty.System);
        system.MapLazyGet("/retention", static async (RetentionJob job, CancellationToken cancellation) =>
            Answers.Ok(await job.Read(cancellation))
        );
        system.MapLazyPost("/retention", static async (SetRetention request, Operating by, RetentionPolicies policies) =>
            Answers.Done(await policies.Set(by, request))
        );
        system.MapLazyPost(
            "/retention/confirm",
            static async (ConfirmRetention request, Operating by, IRetentionHolds holds, TimeProvider clock) =>
                Answers.Done(await holds.Confirm(((Operator)by).Id, request, clock.GetUtcNow()))
        );

        api.MapLazyGet("/me/consents", static async (Acting by, Consents consents) =>
            Answers.Ok(await consents.Of(by.Actor.Member))
        );
        api.MapLazyPost("/me/consents/withdraw", static async (WithdrawConsent request, Acting by, Consents consents) =>
            Answers.Done(await consents.Withdraw(by, request))
        );
    }
}
