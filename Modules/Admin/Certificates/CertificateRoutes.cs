using Microsoft.AspNetCore.Mvc;

namespace Modules.Admin;

/// <summary>The hub's certificate, for operators and for whoever sets the hub up.</summary>
[Tags("Admin")]
internal sealed class CertificateRoutes : IRoutes
{
    /// <summary>With room for Base64.</summary>
    private static readonly RequestSizeLimitAttribute Upload = new(2 * CertificateArchive.MaxBytes);

    public void Map(IEndpointRouteBuilder api)
    {
        var system = api.MapAdmin(Duty.System);
        MapShared(system);
        system.MapLazyDelete(
            "/certificate",
            static (HttpContext context, Operating caller, CertificateService service) =>
                service.Withdraw(context, caller.Operator.Id)
        );
        MapShared(SetupRoutes.MapLinked(api));
    }

    private static void MapShared(RouteGroupBuilder group)
    {
        group.MapLazyGet("/certificate", static (HttpRequest request, CertificateService service) =>
            Answers.Ok(service.State(request))
        );
        group.MapLazyPost("/certificate/check", Check).WithMetadata(Upload);
        group.MapLazyPost("/certificate", Install).WithMetadata(Upload);
    }

    private static Answer<CertificateInfo> Check(
        CertificateUpload upload,
        HttpRequest request,
        CertificateService service
    ) => service.Check(request, upload);

    private static Task<Answer<HttpsState>> Install(
        CertificateUpload upload,
        HttpContext context,
        CertificateService service
    ) =>
        service.Install(
            context.Request,
            upload,
            context.Features.Get<Operating>()?.Operator.Id ?? UploadedCertificates.Server
        );
}
