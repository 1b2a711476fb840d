using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;

namespace Platform.Notifications;

/// <summary>
/// What ended or was decided for the reader: the event <c>notice</c> says that it changed, this is how it is read back.
/// </summary>
[Tags("Offices")]
[OpenToUnconfirmed]
public sealed class NoticeRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyGet("/me/notices", async (Acting acting, OwnNotices own, CancellationToken cancellation) =>
                Answers.Ok(await own.Read(acting, cancellation))
            )
            .Shows(Shown.Office);
}
