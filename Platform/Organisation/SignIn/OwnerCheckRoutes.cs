using Platform.Http;

namespace Platform.Organisation;

/// <summary>Confirming the owner of an account that an officer has reset.</summary>
[Tags("Members")]
[OpenToUnconfirmed]
public sealed class OwnerCheckRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/owner-checks", async (Acting acting, OwnerChecks checks) =>
                Answers.Ok(await checks.For(acting))
            )
            .Shows(Shown.Request);
        api.MapLazyPost(
            "/owner-checks/{id}",
            async (string id, ConfirmOwner request, Acting acting, OwnerChecks checks) =>
                Answers.Done(await checks.Confirm(acting, id, request))
        );
    }
}
