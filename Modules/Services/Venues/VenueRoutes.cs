namespace Modules.Services;

/// <summary>Venues, their bookings, and the 15-minute circle. No route takes the position of a phone.</summary>
[Tags("Venues")]
[PartOf(OptionalPart.Activities)]
[OpenToUnconfirmed]
internal sealed class VenueRoutes : IRoutes
{
    private const int MaxFile = 1 << 20;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/venues", async (Acting acting, VenueQueries venues) => Answers.Ok(await venues.List(acting)));
        api.MapLazyPost("/venues", async (AddVenue request, Acting acting, VenueService venues) =>
                ActivityRoutes.Made(await venues.Add(acting, request))
            )
            .Creates();
        api.MapLazyGet("/venues/{id}", async (string id, Acting acting, VenueQueries venues) =>
            Answers.Found(await venues.View(acting, id))
        );
        api.MapLazyPost("/venues/{id}", async (string id, ChangeVenue request, Acting acting, VenueService venues) =>
            Answers.Done(await venues.Change(acting, id, request))
        );
        api.MapLazyPost(
            "/venues/{id}/close",
            async (string id, CloseVenue request, Acting acting, VenueService venues) =>
                Answers.Done(await venues.Close(acting, id, request))
        );
        api.MapLazyPost(
                "/venues/{id}/book",
                async (string id, BookVenue request, Acting acting, VenueBookings bookings) =>
                    ActivityRoutes.Made(await bookings.Book(acting, id, request))
            )
            .Creates();

        api.MapLazyGet("/me/centre", async (Acting acting, VenueQueries venues) =>
            Answers.Ok(await venues.CentreOf(acting))
        );
        api.MapLazyGet("/venue-bookings", async (Acting acting, VenueQueries venues) =>
            Answers.Ok(await venues.Own(acting))
        );
        api.MapLazyPost(
            "/venue-bookings/{id}/decide",
            async (string id, DecideBooking request, Acting acting, VenueBookings bookings) =>
                Answers.Done(await bookings.Decide(acting, id, request))
        );
        api.MapLazyPost(
            "/venue-bookings/{id}/cancel",
            async (string id, CancelBooking request, Acting acting, VenueBookings bookings) =>
                Answers.Done(await bookings.Cancel(acting, id, request))
        );

        api.MapLazyPost("/nodes/{id}/venues", Import).TakesTable();
        api.MapLazyGet("/nodes/{id}/circle", async (string id, string? q, Acting acting, Circle circle) =>
            Answers.Found(await circle.View(acting, id, q))
        );
        api.MapLazyPost(
            "/nodes/{id}/registered-place",
            async (string id, SetRegisteredPlace request, Acting acting, Circle circle) =>
                Answers.Done(await circle.Set(acting, id, request))
        );
        api.MapLazyPost("/circle-policy", async (SetCirclePolicy request, Acting acting, Circle circle) =>
            Answers.Done(await circle.Set(acting, request))
        );
    }

    private static async Task<Answer<VenuesImported>> Import(
        string id,
        string? system,
        string? requestId,
        bool? check,
        Acting acting,
        VenueSheet sheet,
        HttpContext context
    )
    {
        CoordinateSystem? named = Enum.GetValues<CoordinateSystem>()
            .Cast<CoordinateSystem?>()
            .FirstOrDefault(it => $"{it}".Equals(system, StringComparison.OrdinalIgnoreCase));
        return VenueSheet.Validate(acting, id, named)
            ?? await TableUpload.Take<VenuesImported>(context, MaxFile, VenueRefusals.File, async (file, choices) =>
                Answers.Either(
                    await sheet.Import(acting, requestId, id, named!.Value, file, choices, write: check != true)
                )
            );
    }
}
