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
        system.MapLazyPost(
            "/retention",
            static async (SetRetention request, Operating caller, RetentionPolicies policies) =>
                Answers.Done(await policies.Set(caller, request))
        );
        system.MapLazyPost(
            "/retention/confirm",
            static async (ConfirmRetention request, Operating caller, IRetentionHolds holds, TimeProvider clock) =>
                Answers.Done(await holds.Confirm(((Operator)caller).Id, request, clock.GetUtcNow()))
        );

        api.MapLazyGet("/me/consents", static async (Acting acting, Consents consents) =>
            Answers.Ok(await consents.GetAll(acting.Actor.Member))
        );
        api.MapLazyPost(
            "/me/consents/withdraw",
            static async (WithdrawConsent request, Acting acting, Consents consents) =>
                Answers.Done(await consents.Withdraw(acting, request))
        );
    }
}
