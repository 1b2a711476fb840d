namespace Modules.Services;

/// <summary>预约, for the person who books.</summary>
[Tags("Appointments")]
[PartOf(OptionalPart.Services)]
[OpenToUnconfirmed]
internal sealed class AppointmentRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/appointments", async (Acting acting, AppointmentQueries appointments) =>
                Answers.Ok(await appointments.List(acting))
            )
            .Shows(Shown.SignUp);
        api.MapLazyGet("/duty-days/{id}", async (string id, Acting acting, AppointmentQueries appointments) =>
                Answers.Found(await appointments.Day(acting, id))
            )
            .Shows(Shown.SignUp);
        api.MapLazyPost(
                "/duty-days/{id}/book",
                async (string id, BookSlot request, Acting acting, AppointmentService slots) =>
                    ActivityRoutes.Made(await slots.Book(acting, id, request))
            )
            .Creates();
        api.MapLazyPost(
            "/duty-days/{id}/wait",
            async (string id, WaitForSlot request, Acting acting, AppointmentService slots) =>
                Answers.Done(await slots.Wait(acting, id, request))
        );
        api.MapLazyPost(
            "/appointments/{id}/cancel",
            async (string id, ActivityRequest request, Acting acting, AppointmentService slots) =>
                Answers.Done(await slots.Cancel(acting, id, request))
        );
        api.MapLazyPost(
            "/appointments/{id}/papers",
            async (string id, TickPapers request, Acting acting, AppointmentService slots) =>
                Answers.Done(await slots.Tick(acting, id, request))
        );
        api.MapLazyPost(
            "/appointments/{id}/dispute",
            async (string id, DisputeNoShow request, Acting acting, NoShows noShows) =>
                Answers.Done(await noShows.Dispute(acting, id, request))
        );
    }
}
