using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;

namespace Modules.Services;

/// <summary>预约, for the person who books.</summary>
[Tags("Appointments")]
[PartOf(OptionalPart.Services)]
[OpenToUnconfirmed]
public sealed class AppointmentRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/appointments", async (Acting by, AppointmentQueries appointments) =>
                Answers.Ok(await appointments.List(by))
            )
            .Shows(Shown.SignUp);
        api.MapLazyGet("/duty-days/{id}", async (string id, Acting by, AppointmentQueries appointments) =>
                Answers.Found(await appointments.Day(by, id))
            )
            .Shows(Shown.SignUp);
        api.MapLazyPost(
                "/duty-days/{id}/book",
                async (string id, BookSlot request, Acting by, AppointmentService slots) =>
                    ActivityRoutes.Made(await slots.Book(by, id, request))
            )
            .Creates();
        api.MapLazyPost(
            "/duty-days/{id}/wait",
            async (string id, WaitForSlot request, Acting by, AppointmentService slots) =>
                Answers.Done(await slots.Wait(by, id, request))
        );
        api.MapLazyPost(
            "/appointments/{id}/cancel",
            async (string id, ActivityRequest request, Acting by, AppointmentService slots) =>
                Answers.Done(await slots.Cancel(by, id, request))
        );
        api.MapLazyPost(
            "/appointments/{id}/papers",
            async (string id, TickPapers request, Acting by, AppointmentService slots) =>
                Answers.Done(await slots.Tick(by, id, request))
        );
        api.MapLazyPost(
            "/appointments/{id}/dispute",
            async (string id, DisputeNoShow request, Acting by, NoShows noShows) =>
                Answers.Done(await noShows.Dispute(by, id, request))
        );
    }
}
