using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;

namespace Modules.Services;

/// <summary>Venues, their bookings, and the 15-minute circle. No route takes the position of a phone.</summary>
[Tags("Venues")]
[PartOf(OptionalPart.Activities)]
[OpenToUnconfirmed]
public sealed class VenueRoutes : IRoutes
{
    private const int MaxFile = 1 << 20;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/venues", async (Acting by, VenueQueries venues) => Answers.Ok(await venues.List(by)));
        api.MapLazyPost("/venues", async (AddVenue request, Acting by, VenueService venues) =>
                ActivityRoutes.Made(await venues.Add(by, request))
            )
            .Creates();
        api.MapLazyGet("/venues/{id}", async (string id, Acting by, VenueQueries venues) =>
            Answers.Found(await venues.View(by, id))
        );
        api.MapLazyPost("/venues/{id}", async (string id, ChangeVenue request, Acting by, VenueService venues) =>
            Answers.Done(await venues.Change(by, id, request))
        );
        api.MapLazyPost("/venues/{id}/close", async (string id, CloseVenue request, Acting by, VenueService venues) =>
            Answers.Done(await venues.Close(by, id, request))
        );
        api.MapLazyPost("/venues/{id}/book", async (string id, BookVenue request, Acting by, VenueBookings bookings) =>
                ActivityRoutes.Made(await bookings.Book(by, id, request))
            )
            .Creates();

        api.MapLazyGet("/me/centre", async (Acting by, VenueQueries venues) => Answers.Ok(await venues.CentreOf(by)));
        api.MapLazyGet("/venue-bookings", async (Acting by, VenueQueries venues) => Answers.Ok(await venues.Own(by)));
        api.MapLazyPost(
            "/venue-bookings/{id}/decide",
            async (string id, DecideBooking request, Acting by, VenueBookings bookings) =>
                Answers.Done(await bookings.Decide(by, id, request))
        );
        api.MapLazyPost(
            "/venue-bookings/{id}/cancel",
            async (string id, CancelBooking request, Acting by, VenueBookings bookings) =>
                Answers.Done(await bookings.Cancel(by, id, request))
        );

        api.MapLazyPost("/nodes/{id}/venues", Import).TakesTable();
        api.MapLazyGet("/nodes/{id}/circle", async (string id, string? q, Acting by, Circle circle) =>
            Answers.Found(await circle.View(by, id, q))
        );
        api.MapLazyPost(
            "/nodes/{id}/registered-place",
            async (string id, SetRegisteredPlace request, Acting by, Circle circle) =>
                Answers.Done(await circle.Set(by, id, request))
        );
        api.MapLazyPost("/circle-policy", async (SetCirclePolicy request, Acting by, Circle circle) =>
            Answers.Done(await circle.Set(by, request))
        );
    }

    private static async Task<Answer<VenuesImported>> Import(
        string id,
        string? system,
        string? requestId,
        bool? check,
        Acting by,
        VenueSheet sheet,
        HttpContext context
    )
    {
        CoordinateSystem? named = Enum.GetValues<CoordinateSystem>()
            .Cast<CoordinateSystem?>()
            .FirstOrDefault(it => $"{it}".Equals(system, StringComparison.OrdinalIgnoreCase));
        return VenueSheet.Validate(by, id, named)
            ?? await TableUpload.Take<VenuesImported>(context, MaxFile, VenueRefusals.File, async (file, choices) =>
                Answers.Either(await sheet.Import(by, requestId, id, named!.Value, file, choices, write: check != true))
            );
    }
}
