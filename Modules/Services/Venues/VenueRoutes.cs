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
        api.MapLazyPost("/venues", async (AddVenue asked, Acting by, VenueService venues) =>
                ActivityRoutes.Made(await venues.Add(by, asked))
            )
            .Creates();
        api.MapLazyGet("/venues/{id}", async (string id, Acting by, VenueQueries venues) =>
            Answers.Found(await venues.View(by, id))
        );
        api.MapLazyPost("/venues/{id}", async (string id, ChangeVenue asked, Acting by, VenueService venues) =>
            Answers.Done(await venues.Change(by, id, asked))
        );
        api.MapLazyPost("/venues/{id}/close", async (string id, CloseVenue asked, Acting by, VenueService venues) =>
            Answers.Done(await venues.Close(by, id, asked))
        );
        api.MapLazyPost("/venues/{id}/book", async (string id, BookVenue asked, Acting by, VenueBookings bookings) =>
                ActivityRoutes.Made(await bookings.Book(by, id, asked))
            )
            .Creates();

        api.MapLazyGet("/me/centre", async (Acting by, VenueQueries venues) => Answers.Ok(await venues.CentreOf(by)));
        api.MapLazyGet("/venue-bookings", async (Acting by, VenueQueries venues) => Answers.Ok(await venues.Own(by)));
        api.MapLazyPost(
            "/venue-bookings/{id}/decide",
            async (string id, DecideBooking asked, Acting by, VenueBookings bookings) =>
                Answers.Done(await bookings.Decide(by, id, asked))
        );
        api.MapLazyPost(
            "/venue-bookings/{id}/cancel",
            async (string id, CancelBooking asked, Acting by, VenueBookings bookings) =>
                Answers.Done(await bookings.Cancel(by, id, asked))
        );

        api.MapLazyPost("/nodes/{id}/venues", Import).TakesTable();
        api.MapLazyGet("/nodes/{id}/circle", async (string id, string? q, Acting by, Circle circle) =>
            Answers.Found(await circle.View(by, id, q))
        );
        api.MapLazyPost(
            "/nodes/{id}/registered-place",
            async (string id, SetRegisteredPlace asked, Acting by, Circle circle) =>
                Answers.Done(await circle.Set(by, id, asked))
        );
        api.MapLazyPost("/circle-policy", async (SetCirclePolicy asked, Acting by, Circle circle) =>
            Answers.Done(await circle.Set(by, asked))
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
        return VenueSheet.Ask(by, id, named)
            ?? await TableUpload.Take<VenuesImported>(context, MaxFile, VenueRefusals.File, async (file, choices) =>
                Answers.Either(await sheet.Import(by, requestId, id, named!.Value, file, choices, write: check != true))
            );
    }
}
